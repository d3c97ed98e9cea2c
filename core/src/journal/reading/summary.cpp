#include "journal/reading/summary.hpp"

#include <algorithm>
#include <variant>

#include <synod/wire.hpp>

#include "journal/reading/segment_window.hpp"

namespace synod::journal_format {

Summary Summary::decode(std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  const RoundNum last_round(in.varint());
  std::vector<Record> records;
  Summary summary;
  if (in.ok() && decode_body(in.raw(in.left()), records)) summary.add(1, last_round, records);
  return summary;
}

Bytes Summary::encode() const {
  Bytes bytes;
  if (!is_known_) return bytes;
  ByteWriter out(bytes);
  out.varint(last_round_.value());
  for (const Record& record : records()) encode_record(record, out);
  return bytes;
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
  records.insert(records.end(), latest_.begin(), latest_.end());
  return records;
}

void Summary::note(const PromiseRecord& promise) { promised_ = std::max(promised_, promise.coord); }

void Summary::note(const AcceptedRecord& accepted) {
  note(PromiseRecord{accepted.run.coord});
  reach(accepted.run.last());
}

void Summary::keep_latest(const Record& record) {
  std::erase_if(latest_, [&record](const Record& each) { return each.index() == record.index(); });
  latest_.push_back(record);
}

void Summary::reach(RoundNum round) { last_round_ = std::max(last_round_, round); }

}  // namespace synod::journal_format
