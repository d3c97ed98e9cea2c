#include "journal/reading/summary.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/wire.hpp>

#include "journal/reading/segment_window.hpp"

namespace synod::journal_format {
namespace {

// No kind of record has this number, so a release that cannot abridge finds no summary.
constexpr std::uint8_t kAbridgedTag = 0xff;

std::uint32_t checksum_of_skips(const SkipRecord& skips) {
  Bytes bytes;
  ByteWriter out(bytes);
  encode_record(skips, out);
  return crc32c(bytes);
}

// `abridged` is the checksum of the whole SkipRecord, if `records` hold only a part of it.
Bytes encode_summary(RoundNum last_round, std::optional<std::uint32_t> abridged,
                     const std::vector<Record>& records) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.varint(last_round.value());
  if (abridged.has_value()) {
    out.u8(kAbridgedTag);
    out.u32(*abridged);
  }
  for (const Record& record : records) encode_record(record, out);
  return bytes;
}

bool is_skip_record(const Record& record) { return std::holds_alternative<SkipRecord>(record); }

}  // namespace

Summary Summary::decode(std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  const RoundNum last_round(in.varint());
  std::optional<Abridged> abridged;
  if (ByteReader ahead = in; in.left() > 0 && ahead.u8() == kAbridgedTag) {
    abridged = Abridged{ahead.u32(), {}};
    in = ahead;
  }
  std::vector<Record> records;
  Summary summary;
  if (!in.ok() || !decode_body(in.raw(in.left()), records)) return summary;
  if (const auto part = std::ranges::find_if(records, is_skip_record);
      abridged.has_value() && part != records.end()) {
    abridged->part = std::get<SkipRecord>(*part);
    std::erase_if(records, is_skip_record);
  }
  summary.add(1, last_round, records);
  summary.abridged_ = std::move(abridged);
  return summary;
}

Bytes Summary::encode(std::size_t bytes_max) const {
  SYNOD_CHECK(bytes_max >= kBytesMin, "a summary has room for its bounded records");
  if (!is_whole()) return {};
  std::vector<Record> kept = records();
  Bytes bytes = encode_summary(last_round_, std::nullopt, kept);
  if (bytes.size() <= bytes_max) return bytes;

  const auto record = std::ranges::find_if(kept, is_skip_record);
  SYNOD_CHECK(record != kept.end(), "only a SkipRecord can make a summary long");
  auto& skips = std::get<SkipRecord>(*record);
  const std::uint32_t checksum = checksum_of_skips(skips);
  const auto newest = static_cast<std::ptrdiff_t>(std::min(skips.voids.size(), kAbridgedVoids));
  skips.voids.erase(skips.voids.begin(), skips.voids.end() - newest);
  bytes = encode_summary(last_round_, checksum, kept);
  if (bytes.size() <= bytes_max) return bytes;
  // A pledge names all its parties, so it is too long in a large cluster.
  kept.erase(record);
  return encode_summary(last_round_, checksum, kept);
}

void Summary::complete_from(std::span<const Record> records) {
  for (const Record& record : records) {
    if (!abridged_.has_value()) return;
    const auto* const found = std::get_if<SkipRecord>(&record);
    if (found == nullptr) continue;
    SkipRecord joined{{}, abridged_->part.pledges};
    std::ranges::set_union(found->voids, abridged_->part.voids, std::back_inserter(joined.voids));
    if (checksum_of_skips(joined) == abridged_->checksum) return note(joined);
    if (checksum_of_skips(*found) == abridged_->checksum) return note(*found);
  }
}

void Summary::add(std::uint64_t batch, std::optional<RoundNum> checkpoint,
                  std::span<const Record> records) {
  is_known_ = is_known_ || batch == 1 || checkpoint.has_value();
  if (!is_known_) return;
  reach(checkpoint.value_or(RoundNum(0)));
  for (const Record& record : records) {
    std::visit([this](const auto& each) { note(each); }, record);
  }
}

void Summary::add(const Summary& later) {
  is_known_ = is_known_ || later.is_known_;
  reach(later.last_round_);
  note(PromiseRecord{later.promised_});
  for (const Record& record : later.latest_) keep_latest(record);
}

std::vector<Record> Summary::records() const {
  std::vector<Record> records = {PromiseRecord{promised_}};
  records.append_range(latest_);
  return records;
}

void Summary::note(const PromiseRecord& promise) { promised_ = std::max(promised_, promise.coord); }

void Summary::note(const AcceptedRecord& accepted) {
  note(PromiseRecord{accepted.run.coord});
  reach(accepted.run.last());
}

void Summary::note(const SkipRecord& skips) {
  keep_latest(skips);
  abridged_.reset();
}

void Summary::keep_latest(const Record& record) {
  std::erase_if(latest_, [&record](const Record& each) { return each.index() == record.index(); });
  latest_.push_back(record);
}

void Summary::reach(RoundNum round) { last_round_ = std::max(last_round_, round); }

}  // namespace synod::journal_format
