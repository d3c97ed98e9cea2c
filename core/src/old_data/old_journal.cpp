#include "old_data/old_journal.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/checksum.hpp>

#include "base/add_once.hpp"
#include "journal/reading/segment_window.hpp"
#include "old_data/old_chain.hpp"

namespace synod::migrate {
namespace {

using namespace journal_format;  // NOLINT(google-build-using-namespace)

class OldJournalReader {
 public:
  OldJournalReader(const OldFiles& files, std::string prefix)
      : files_(files), prefix_(std::move(prefix)) {}

  absl::StatusOr<OldJournal> read();

 private:
  // The segment that is being read.
  struct Cursor {
    std::string name;
    std::optional<SegmentHeader> header = std::nullopt;  // If it is sound.
    std::uint64_t expected = 0;                          // Where the chain can go on.
    bool is_broken = false;                              // It does not.
  };

  // Empty after a failure, which is in `status_`.
  Bytes read_part(const std::string& name, std::uint64_t offset, std::uint64_t size);
  // Whether the header is sound and of this journal.
  bool is_usable(const std::string& name, HeaderKind kind, const Owner& owner);
  void read_mark();
  void read_segment(std::uint64_t sequence);
  void read_segment_header(std::uint64_t sequence);
  void take(const Sighting& found, std::uint64_t offset);
  // Returns why the batch has no place in the chain, or an empty text.
  std::string place(const OldBatch& batch);
  void break_chain(std::uint64_t offset, std::string what);
  void read_snapshot(RoundNum round);
  void check_chain();
  void check_snapshot(const std::vector<RoundNum>& rounds);
  void flaw(const std::string& name, const std::string& what) {
    journal_.flaws.push_back(prefix_ + name + ": " + what);
  }

  const OldFiles& files_;
  std::string prefix_;
  absl::Status status_;
  OldJournal journal_;
  OldChain chain_;
  std::optional<Mark> mark_;  // If there is such a file.
  Cursor cursor_;
};

Bytes OldJournalReader::read_part(const std::string& name, std::uint64_t offset,
                                  std::uint64_t size) {
  absl::StatusOr<Bytes> part = status_.ok() ? files_.read(prefix_ + name, offset, size) : status_;
  status_.Update(part.status());
  return part.ok() ? *std::move(part) : Bytes();
}

bool OldJournalReader::is_usable(const std::string& name, HeaderKind kind, const Owner& owner) {
  if (kind == HeaderKind::kOtherVersion) {
    status_.Update(absl::FailedPreconditionError(
        prefix_ + name + " was not written by Synod 0.1: a later journal needs no migration"));
  }
  if (kind != HeaderKind::kSound) return false;
  if (journal_.owner == Owner()) journal_.owner = owner;
  if (owner == journal_.owner) return true;
  status_.Update(absl::FailedPreconditionError(
      prefix_ + name + " belongs to another node or cluster than the files beside it"));
  return false;
}

void OldJournalReader::read_mark() {
  const std::string name(kMarkName);
  const Bytes content = read_part(name, 0, kMarkFileBytes);
  mark_.emplace();
  if (content.size() < kMarkFileBytes) flaw(name, "it is cut short");
  for (std::size_t at = 0; at + kMarkSlotBytes <= content.size(); at += kMarkSlotBytes) {
    const auto slot = std::span(content).subspan(at, kMarkSlotBytes);
    Mark mark;
    const HeaderKind kind = get_old(slot, mark);
    if (!is_usable(name, kind, mark.owner)) {
      if (!all_zero(slot)) flaw(name, "a bad slot");
    } else if (std::pair(mark.number, mark.segment) > std::pair(mark_->number, mark_->segment)) {
      mark_ = mark;
    }
  }
  chain_.prove(mark_->number, mark_->checksum);
}

void OldJournalReader::read_segment_header(std::uint64_t sequence) {
  cursor_ = {.name = segment_name(sequence)};
  const Bytes bytes = read_part(cursor_.name, 0, kSegmentHeaderBytes);
  if (all_zero(bytes)) return;  // Reserved and never used, unless something follows.
  SegmentHeader header;
  const HeaderKind kind = get_old(bytes, header);
  if (kind == HeaderKind::kSound && header.sequence != sequence) {
    return break_chain(0, "a misnamed segment");
  }
  if (!is_usable(cursor_.name, kind, header.owner)) return break_chain(0, "no sound header");
  if (header.first_batch > 0) chain_.prove(header.first_batch - 1, header.chain);
  cursor_.header = header;
  cursor_.expected = kSegmentHeaderBytes;
}

void OldJournalReader::read_segment(std::uint64_t sequence) {
  constexpr std::uint64_t kWindowBytes = 256U << 10;
  read_segment_header(sequence);
  std::uint64_t size = kWindowBytes;
  for (std::uint64_t offset = kSegmentHeaderBytes; size > 0;) {
    const Bytes bytes = read_part(cursor_.name, offset, size);
    SegmentWindow window{
        .segment = sequence, .offset = offset, .bytes = bytes, .ends_file = bytes.size() < size};
    for (size = 0; size == 0 && !window.is_exhausted(); offset = window.offset) {
      const Sighting found = window.next();
      if (found.kind == Sighting::Kind::kIncomplete) size = std::max(found.size, kWindowBytes);
      take(found, offset);
    }
  }
  if (cursor_.expected == kSegmentHeaderBytes) break_chain(cursor_.expected, "no sound batch");
}

void OldJournalReader::take(const Sighting& found, std::uint64_t offset) {
  using enum Sighting::Kind;
  if (found.kind == kIncomplete || found.kind == kZeros) return;
  std::string what(found.flaw);
  if (found.kind == kBatch) {
    OldBatch batch{.header = found.header, .records = {}};
    std::optional<OldGenesis> genesis;
    if (!decode_old_batch(found.body, batch.records, genesis)) {
      journal_.is_damaged = true;
      cursor_.is_broken = false;  // An earlier flaw must not hide this one.
      return break_chain(offset, "a record that Synod 0.1 does not write");
    }
    what = place(batch);
    if (genesis.has_value() && (what.empty() || !journal_.genesis.has_value())) {
      journal_.genesis = std::move(genesis);
    }
    if (what.empty()) {
      cursor_.expected = offset + aligned(kHeaderBytes + found.body.size());
      journal_.is_doubtful = false;
      return chain_.append(std::move(batch));
    }
    std::ranges::move(batch.records, std::back_inserter(journal_.strays));
  }
  break_chain(offset, std::move(what));
  const bool is_own = chain_.batches().empty() || found.header.incarnation == chain_.incarnation();
  if (found.kind != kJunk && is_own) chain_.prove(found.header.number - 1, found.header.chain);
}

std::string OldJournalReader::place(const OldBatch& batch) {
  const BatchHeader& header = batch.header;
  if (!cursor_.header.has_value() || cursor_.is_broken || header.offset != cursor_.expected ||
      header.incarnation != cursor_.header->incarnation) {
    return "a batch that belongs elsewhere";
  }
  if (header.offset == kSegmentHeaderBytes) return chain_.begin_segment(*cursor_.header, batch);
  return chain_.is_followed_by(header) ? "" : "a batch that does not follow the one before";
}

// Reports only the first flaw of a segment.
void OldJournalReader::break_chain(std::uint64_t offset, std::string what) {
  journal_.is_doubtful = true;
  if (std::exchange(cursor_.is_broken, true)) return;
  if (offset != cursor_.expected) what = "no sound header";
  flaw(cursor_.name + ", offset " + std::to_string(cursor_.expected), what);
}

void OldJournalReader::read_snapshot(RoundNum round) {
  const std::string name = snapshot_name(round);
  SnapshotHeader header;
  const HeaderKind kind = get_old(read_part(name, 0, kHeaderBytes), header);
  if (!is_usable(name, kind, header.owner)) return flaw(name, "no sound header");
  const Payload body = Payload::of(read_part(name, kHeaderBytes, header.body_bytes + 1));
  if (header.round != round || body.size() != header.body_bytes) {
    return flaw(name, "not what its header says");
  }
  if (crc32c(body.bytes()) != header.body_checksum) return flaw(name, "its checksum is wrong");
  std::optional<OldSnapshot> snapshot = decode_old_snapshot(body);
  if (!snapshot.has_value() || snapshot->round != round) return flaw(name, "it is malformed");
  if (!journal_.genesis.has_value()) journal_.genesis = snapshot->genesis;
  journal_.snapshot = std::move(snapshot);
}

void OldJournalReader::check_chain() {
  const bool is_empty = chain_.batches().empty();
  // The journal made the mark's file once its first batch was durable.
  const bool contradicts_mark =
      mark_.has_value() &&
      (is_empty || (mark_->number > 0 && mark_->incarnation != chain_.incarnation()));
  if (!contradicts_mark && !chain_.lacks_a_durable_batch()) return;
  journal_.is_damaged = true;
  const std::uint64_t last = is_empty ? 1 : chain_.batches().back().header.segment;
  flaw(segment_name(std::max(last, mark_.has_value() ? mark_->segment : 0)),
       "batches that were durable are missing in this file, or before it");
}

// `rounds` are those of the snapshot files, in ascending order.
void OldJournalReader::check_snapshot(const std::vector<RoundNum>& rounds) {
  if (!chain_.batches().empty()) {
    journal_.needed = chain_.batches().front().header.checkpoint_round;
  } else if (!rounds.empty()) {
    journal_.needed = rounds.front();
    journal_.is_damaged = true;
    flaw(snapshot_name(rounds.front()), "no sound segment belongs to it");
  }
  for (std::size_t left = rounds.size(); left > 0 && !journal_.snapshot.has_value(); --left) {
    if (rounds[left - 1] >= journal_.needed) read_snapshot(rounds[left - 1]);
  }
  if (journal_.snapshot.has_value() || journal_.needed == RoundNum(0)) return;
  journal_.is_damaged = true;
  flaw(snapshot_name(journal_.needed), "the records need it, but it is missing or bad");
}

absl::StatusOr<OldJournal> OldJournalReader::read() {
  std::vector<RoundNum> snapshots;
  for (const std::string& stored : files_.names) {
    if (!stored.starts_with(prefix_)) continue;
    const std::string name = stored.substr(prefix_.size());
    if (name == kMarkName) read_mark();
    if (const auto sequence = segment_sequence(name)) read_segment(*sequence);
    if (const auto round = snapshot_round(name)) snapshots.push_back(*round);
  }
  check_chain();
  check_snapshot(snapshots);
  if (!status_.ok()) return status_;
  journal_.incarnation = chain_.incarnation();
  for (OldBatch& batch : chain_.batches()) {
    std::ranges::move(std::exchange(batch.records, {}), std::back_inserter(journal_.records));
  }
  if (!journal_.is_damaged) journal_.strays.clear();
  return std::move(journal_);
}

}  // namespace

absl::StatusOr<OldJournal> read_old_journal(const OldFiles& files, const std::string& prefix) {
  return OldJournalReader(files, prefix).read();
}

std::vector<std::string> sets_aside(const std::vector<std::string>& names) {
  std::vector<std::string> prefixes;
  for (const std::string& name : names) {
    if (!name.starts_with("damaged-") && !name.starts_with("copied-")) continue;
    const std::size_t end = name.find('-', name.find('-') + 1);
    if (end != std::string::npos) add_once(prefixes, name.substr(0, end + 1));
  }
  return prefixes;
}

}  // namespace synod::migrate
