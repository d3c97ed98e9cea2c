#include "journal/scan.hpp"

#include <synod/checksum.hpp>
#include <synod/probe.hpp>

#include <algorithm>
#include <memory>
#include <utility>

#include "journal/migration_advice.hpp"
#include "journal/reading/other_cluster.hpp"
#include "journal/reuse/sectors.hpp"

namespace synod::journal_format {
namespace {

// Fails, with advice for the operator, if a sound header has another owner or format version.
absl::Status check_owner(std::string_view file, std::span<const std::byte> header, HeaderKind kind,
                         const Owner& found, const Owner& owner) {
  if (kind == HeaderKind::kOtherVersion) {
    if (is_of_0_1(header)) return needs_migration();
    return absl::FailedPreconditionError(
        std::string(file) + " has another format than this release reads (" +
        std::to_string(kVersion) + " and " + std::to_string(kPaddedVersion) +
        "): start the node with the release that wrote the file. Do not " +
        "delete the directory, which contains the cluster's data");
  }
  if (found == owner) return absl::OkStatus();
  if (found.node != owner.node) {
    return absl::FailedPreconditionError("the directory belongs to " + describe(found) +
                                         ", but this is " + describe(owner) +
                                         ": start each of them with its own directory");
  }
  return other_cluster_error(
      "the directory belongs to a cluster with another name than this node was started with: "
      "start " +
      describe(owner) + " with the name with which the cluster was founded. Empty the directory " +
      "only if the node never took part in a cluster: otherwise it contains the cluster's data");
}

bool says_closed(const Mark& mark) { return mark.ending.has_value() && mark.ending->is_closed; }

}  // namespace

std::string describe(const Problem& problem) {
  return problem.file + ", offset " + std::to_string(problem.offset) + ": " + problem.what;
}

void Scan::problem(std::uint64_t sequence, std::uint64_t offset, std::string what) {
  problems_.push_back({segment_name(sequence), offset, std::move(what)});
}

void Scan::add_mark(std::span<const std::byte> content) {
  mark_lacks_a_slot_ = content.size() < kMarkSlotBytes + 2 * kHeaderBytes;
  for (std::size_t slot = 0; slot < 2; ++slot) {
    const std::size_t at = slot * kMarkSlotBytes;
    if (content.size() <= at) break;
    // In a file that was cut short, a slot counts if its headers are whole.
    const auto bytes = content.subspan(at, std::min(kMarkSlotBytes, content.size() - at));
    Mark mark;
    const HeaderKind kind = get(bytes, mark);
    if (kind == HeaderKind::kBad) {
      if (!all_zero(bytes)) {
        problems_.push_back({std::string(kMarkName), at, "a bad slot"});
      }
      continue;
    }
    status_.Update(check_owner(kMarkName, bytes, kind, mark.owner, owner_));
    if (!status_.ok()) continue;
    slots_.push_back(mark);
    // If two marks name one batch, the later mark is from the start that rewrote the batch.
    const bool is_newer =
        mark.number > mark_.number || (mark.number == mark_.number && mark.segment > mark_.segment);
    if (!is_newer) continue;
    mark_ = mark;
    mark_slot_ = slot;
  }
  // The file is made only once the first batch is synced.
  synced_ = std::max<std::uint64_t>(synced_, 1);
  prove(mark_.number, mark_.checksum);
  summary_ = Summary::decode(mark_.summary);
  if (summary_.is_known()) summed_up_ = mark_.number;
}

void Scan::prove(std::uint64_t number, std::uint32_t checksum) {
  if (number == 0) return;
  synced_ = std::max(synced_, number);
  proofs_.push_back({number, checksum});
}

// The chain's checkpoint has replaced all batches before it. Before a hole, a batch of another past
// does no harm: the replay forgets its acceptances there, and what it calls committed is.
bool Scan::holds(const Proof& proof) const {
  if (proof.number < chain_.known_from()) return true;
  if (proof.number > last()) return false;
  return chain_.checksum_of(proof.number) == proof.checksum ||
         std::ranges::contains(written_again_, proof);
}

// A start rewrites the last batch unless that is proven durable. Proofs for the first copy also
// hold for the second, if both have the same content.
void Scan::compare_writings(const BatchHeader& again) {
  const std::optional<std::uint32_t> before = chain_.checksum_of(again.number);
  if (!before.has_value()) return;
  const bool same = chain_.is_repeated_by(again);
  const std::uint64_t gone_from = same ? again.number + 1 : again.number;
  std::erase_if(written_again_, [&](const Proof& proof) { return proof.number >= gone_from; });
  if (same) written_again_.push_back({again.number, *before});
  // The summary cannot take a batch back.
  if (last() >= std::max(gone_from, summed_up_ + 1)) summary_ = {};
}

bool Scan::last_is_proven() const {
  const Proof wanted{last(), last_.header.checksum};
  return std::ranges::contains(proofs_, wanted);
}

bool Scan::knows_its_loss() const {
  return options_.allows_holes && genesis_.has_value() &&
         (chain_.holes().empty() || summary_.is_whole());
}

bool Scan::damaged() const {
  if (last() < synced_) return true;
  if (mark_.number > 0 && mark_.incarnation != incarnation_) return true;
  return !std::ranges::all_of(proofs_, [this](const Proof& proof) { return holds(proof); });
}

bool Scan::has_closed_slot() const { return std::ranges::any_of(slots_, says_closed); }

// A start replaces every closed slot. One of release 0.2 does not, but writes a slot beside it.
bool Scan::is_closed_at(const Proof& batch) const {
  bool is_closed = false;
  for (const Mark& slot : slots_) {
    if (Proof{slot.number, slot.checksum} != batch) continue;
    if (!slot.ending.has_value()) return false;
    is_closed = is_closed || slot.ending->is_closed;
  }
  return is_closed;
}

bool Scan::was_closed() const { return is_closed_at({last(), last_.header.checksum}); }

std::vector<Problem> Scan::doubts() const {
  if (was_closed()) return {};
  std::vector<Problem> doubts;
  const std::uint64_t segment = last_.header.segment;
  for (const Problem& problem : problems_) {
    const auto sequence = segment_sequence(problem.file);
    const bool is_earlier = sequence.has_value() &&
                            std::pair(*sequence, problem.offset) < std::pair(segment, last_.end);
    if (!is_earlier) doubts.push_back(problem);
  }
  // The journal writes the first mark before it acknowledges batch 1.
  if (mark_.number == 0 ? last() > 1 : mark_lacks_a_slot_) {
    doubts.push_back({std::string(kMarkName), 0, "a missing slot"});
  }
  // When the journal itself cuts a segment, it leaves room for one more header.
  const std::uint64_t bytes = found_.at(segment).file_bytes;
  const bool knows_size = mark_.segment == segment && mark_.ending.has_value();
  if (knows_size && bytes < std::min(mark_.ending->segment_bytes, used_bytes(segment))) {
    doubts.push_back({segment_name(segment), bytes, "a file that is cut short"});
  }
  return doubts;
}

std::vector<std::uint64_t> Scan::segments() const {
  std::vector<std::uint64_t> segments;
  for (const Stretch& stretch : chain_.stretches()) {
    const std::uint64_t segment = stretch.segment;
    if (segments.empty() || segments.back() != segment) segments.push_back(segment);
  }
  return segments;
}

std::map<std::string, FileIdentity> Scan::files() const {
  std::map<std::string, FileIdentity> files;
  for (const std::uint64_t segment : segments())
    files[segment_name(segment)] = found_.at(segment).file;
  if (mark_.number > 0) files[std::string(kMarkName)] = mark_.file;
  return files;
}

// A later checkpoint has a lower round if the node restarted before it had saved a snapshot.
RoundNum Scan::checkpoint_round() const {
  if (empty()) return RoundNum(0);
  return std::ranges::min(chain_.beginnings(), {}, &BatchHeader::checkpoint_round).checkpoint_round;
}

bool Scan::has_checkpoint(RoundNum round) const {
  return std::ranges::any_of(chain_.beginnings(), [round](const BatchHeader& header) {
    return header.checkpoint != Checkpoint::kNone && header.checkpoint_round == round;
  });
}

void Scan::begin_after(RoundNum round) {
  const auto serves = [round](const BatchHeader& header) {
    return header.checkpoint != Checkpoint::kNone && header.checkpoint_round <= round;
  };
  const std::vector<BatchHeader>& beginnings = chain_.beginnings();
  const auto last = std::find_if(beginnings.rbegin(), beginnings.rend(), serves);
  if (last == beginnings.rend() || last->number == beginnings.front().number) return;
  SYNOD_MARK("journal.snapshot-was-saved-after-its-checkpoint");
  const std::uint64_t first = last->number;
  chain_.begin_at(*last);
  std::erase_if(batches_, [first](const ScannedBatch& each) { return each.header.number < first; });
  if (batches_.empty()) return;
  const std::size_t gone = batches_.front().records_begin;
  records_.erase(records_.begin(), records_.begin() + static_cast<std::ptrdiff_t>(gone));
  for (ScannedBatch& batch : batches_) {
    batch.records_begin -= gone;
    batch.records_end -= gone;
  }
}

void Scan::drop_what_is_cut() {
  for (; !batches_.empty() && batches_.back().header.number > last(); batches_.pop_back()) {
    records_.resize(batches_.back().records_begin);
  }
  if (genesis_batch_ > last()) genesis_.reset();
}

std::string Scan::begin(const BatchHeader& first) {
  const SegmentHeader& segment = *cursor_.header;
  if (first.number != segment.first_batch || first.chain != segment.chain) {
    return "a first batch that its segment does not name";
  }
  if (!empty() && segment.incarnation != incarnation_) return "a segment of another memory";
  const bool founding = first.number == 1 && first.chain == 0;
  const bool follows = chain_.is_followed_by(first);
  const bool begins = first.checkpoint == Checkpoint::kComplete ||
                      (first.checkpoint == Checkpoint::kAhead && !follows);
  if (begins || founding) {
    if (!empty()) SYNOD_MARK("journal.checkpoint-overrules-what-is-before");
    const auto* identity =
        decoded_.empty() ? nullptr : std::get_if<IdentityRecord>(&decoded_.front());
    if (identity == nullptr || identity->incarnation != segment.incarnation) {
      return "the first batch lacks the identity that its segment names";
    }
    compare_writings(first);
    chain_ = {};
    drop_what_is_cut();
    incarnation_ = segment.incarnation;
    return {};
  }
  if (empty()) return "a segment that goes on from nothing";
  if (!follows) {
    const bool has_place = follow(first).empty();
    return has_place ? "" : "a segment that does not follow from the one before";
  }
  if (first.number <= last()) SYNOD_MARK("journal.start-overrules-a-batch");
  compare_writings(first);
  chain_.cut_after(first.number - 1);
  drop_what_is_cut();
  return {};
}

std::string Scan::follow(const BatchHeader& header) {
  const bool is_next = header.offset == cursor_.expected && header.number == last() + 1;
  if (is_next && chain_.is_followed_by(header)) return {};
  std::string flaw = "a batch that does not follow the one before";
  if (header.incarnation != incarnation_ || !may_skip_to(header.number - 1)) return flaw;
  SYNOD_MARK("journal.goes-on-behind-a-hole");
  on_flaw(header.offset, std::move(flaw));
  chain_.skip_to(header.number - 1, header.chain);
  return {};
}

// Only the mark's summary says what the batches of a hole may have held.
bool Scan::may_skip_to(std::uint64_t number) const {
  return options_.allows_holes && !empty() && last() <= number && number <= summed_up_;
}

// Behind a mark that is not final, any number of batches may have gone with the last ones.
void Scan::finish() {
  const Proof marked{mark_.number, mark_.checksum};
  if (holds(marked) || !is_closed_at(marked) || !may_skip_to(marked.number)) return;
  if (last_.header.segment > mark_.segment) return;
  SYNOD_MARK("journal.ends-in-a-hole");
  chain_.skip_to(marked.number, marked.checksum);
  last_ = {};
  last_.header.number = marked.number;
  last_.header.segment = mark_.segment;
  last_.header.checksum = marked.checksum;
  last_records_.clear();
  clean_end_ = false;
}

void Scan::take(const BatchHeader& header) {
  chain_.append(header);
  last_ = {header, header.offset + stored_bytes(header)};
  found_[header.segment] = {cursor_.header->file, last_.end};
  cursor_.expected = last_.end;
  cursor_.is_broken = false;
  clean_end_ = true;
  if (header.number > summed_up_) {
    const bool is_checkpoint = header.checkpoint != Checkpoint::kNone;
    summary_.add(header.number,
                 is_checkpoint ? std::optional(header.checkpoint_round) : std::nullopt, decoded_);
  } else {
    summary_.complete_from(decoded_);
  }
  for (const Record& record : decoded_) {
    if (genesis_.has_value() || !std::holds_alternative<GenesisRecord>(record)) continue;
    genesis_ = std::get<GenesisRecord>(record);
    genesis_batch_ = header.number;
  }
  if (options_.keeps_records) {
    batches_.push_back({header, last_.end, records_.size(), records_.size() + decoded_.size()});
    records_.append_range(decoded_);
  }
  std::swap(last_records_, decoded_);
}

void Scan::on_batch(const Sighting& found) {
  const BatchHeader& header = found.header;
  const bool may_have_place =
      cursor_.header.has_value() && (!cursor_.is_broken || options_.allows_holes);
  std::string flaw;
  decoded_.clear();
  if (!may_have_place || header.incarnation != cursor_.header->incarnation ||
      header.sector_bytes != sector_bytes_) {
    flaw = "a batch that belongs elsewhere";
  } else if (!decode_body(found.body, decoded_)) {
    status_.Update(absl::FailedPreconditionError(
        segment_name(header.segment) + ", offset " + std::to_string(header.offset) +
        ": a sound batch holds a record that this version cannot read"));
    flaw = "a record that this version cannot read";
  } else {
    flaw = header.offset == kSegmentHeaderBytes ? begin(header) : follow(header);
  }
  if (flaw.empty()) return take(header);
  on_flaw(header.offset, std::move(flaw));
  prove_predecessor(header);
}

// Reports one problem for all that lies between two batches of the chain, at its start.
void Scan::on_flaw(std::uint64_t offset, std::string what) {
  if (std::exchange(cursor_.is_broken, true)) return;
  if (offset != cursor_.expected) {
    what = cursor_.header.has_value() ? "no sound batch header" : "no sound segment header";
  }
  problem(cursor_.sequence, cursor_.expected, std::move(what));
  if (found_.contains(cursor_.sequence)) clean_end_ = false;
}

void Scan::prove_predecessor(const BatchHeader& header) {
  if (empty() || header.incarnation == incarnation_) prove(header.number - 1, header.chain);
}

void Scan::begin_segment(SegmentWindow& window) {
  cursor_ = {.sequence = window.segment};
  const auto bytes = window.bytes.first(std::min(kSegmentHeaderBytes, window.bytes.size()));
  window.skip(bytes.size());
  if (all_zero(bytes)) return;  // Prepared and never used, unless something follows.
  SegmentHeader segment;
  const HeaderKind kind = get(bytes, segment);
  if (kind == HeaderKind::kBad) return on_flaw(0, "no sound segment header");
  if (kind == HeaderKind::kSound && segment.sequence != window.segment) {
    return on_flaw(0, "a misnamed segment");
  }
  status_.Update(check_owner(segment_name(window.segment), bytes, kind, segment.owner, owner_));
  if (!status_.ok()) return;
  if (segment.first_batch > 0) prove(segment.first_batch - 1, segment.chain);
  sector_bytes_ = segment.sector_bytes;
  cursor_.header = segment;
  cursor_.expected = kSegmentHeaderBytes;
}

void Scan::end_segment(std::uint64_t file_bytes) {
  if (const auto found = found_.find(cursor_.sequence); found != found_.end()) {
    found->second.file_bytes = file_bytes;
  } else if (cursor_.header.has_value()) {
    on_flaw(kSegmentHeaderBytes, "no sound batch header");
  }
}

std::uint64_t Scan::add_window(SegmentWindow& window) {
  using enum Sighting::Kind;
  if (window.offset == 0) begin_segment(window);
  window.sector_bytes = sector_bytes_;
  while (status_.ok() && !window.is_exhausted()) {
    const std::uint64_t offset = window.offset;
    const Sighting found = window.next();
    if (found.kind == kIncomplete) return found.size;
    if (found.kind == kBatch) on_batch(found);
    if (found.kind == kJunk || found.kind == kBadBatch) on_flaw(offset, std::string(found.flaw));
    if (found.kind == kBadBatch) prove_predecessor(found.header);
  }
  end_segment(window.offset);
  return 0;
}

void Scan::add_segment(std::uint64_t sequence, std::span<const std::byte> content) {
  SegmentWindow window{sequence, 0, content, true};
  add_window(window);
}

std::uint64_t read_sound_batches(SegmentWindow& window, TakeBatch take) {
  if (window.offset == 0) {
    SegmentHeader header;
    if (get(window.bytes, header) == HeaderKind::kSound) window.sector_bytes = header.sector_bytes;
    window.skip(std::min(kSegmentHeaderBytes, window.bytes.size()));
  }
  while (!window.is_exhausted()) {
    const Sighting found = window.next();
    if (found.kind == Sighting::Kind::kIncomplete) return found.size;
    const bool is_sound = found.kind == Sighting::Kind::kBatch || !found.body.empty();
    std::vector<Record> records;
    if (is_sound && decode_body(found.body, records) && !take(found.header, records)) break;
  }
  return 0;
}

absl::Status check_snapshot(std::span<const std::byte> content, const SnapshotHeader& expected) {
  const auto& [owner, round, body_bytes, body_checksum, memory] = expected;
  const std::string name = snapshot_name(round);
  SnapshotHeader header;
  const HeaderKind kind = get(content, header);
  if (kind == HeaderKind::kBad) return absl::DataLossError(name + ": no sound header");
  if (absl::Status status = check_owner(name, content, kind, header.owner, owner); !status.ok()) {
    return status;
  }
  if (header.round != round || body_bytes != header.body_bytes) {
    return absl::DataLossError(name + ": not what its header says");
  }
  if (body_checksum != header.body_checksum) {
    return absl::DataLossError(name + ": the checksum does not hold");
  }
  if (header.memory != memory) {
    return absl::FailedPreconditionError(
        name +
        " is not of this journal, but was written with another one, perhaps in another "
        "cluster: move it out of the directory");
  }
  return absl::OkStatus();
}

absl::StatusOr<SnapshotPtr> read_snapshot(const Owner& owner, Incarnation memory, RoundNum round,
                                          Bytes content) {
  const auto body = std::span(content).subspan(std::min(kHeaderBytes, content.size()));
  const absl::Status status =
      check_snapshot(content, {owner, round, body.size(), crc32c(body), memory});
  if (!status.ok()) return status;
  auto snapshot = std::make_shared<Snapshot>();
  snapshot->round = round;
  content.erase(content.begin(), content.begin() + static_cast<std::ptrdiff_t>(kHeaderBytes));
  snapshot->bytes = std::move(content);
  return snapshot;
}

}  // namespace synod::journal_format
