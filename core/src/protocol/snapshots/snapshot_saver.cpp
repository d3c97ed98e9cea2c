#include "protocol/snapshots/snapshot_saver.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/state_store.hpp>
#include <synod/probe.hpp>

#include "protocol/log/learner.hpp"

namespace synod::protocol {

bool SnapshotSaver::take(const SnapshotHead& head, StateMachine& state) {
  state_ = &state;
  Bytes rest;
  // Each time that the vector grows, it copies its bytes to fresh pages. Unused pages cost nothing.
  rest.reserve(2 * rest_bytes_);
  if (!add_section(rest, [&state](Bytes& out) { return state.save(out); })) {
    fail();
    return false;
  }
  rest_bytes_ = rest.size();
  job_ = Job{.round = head.round, .pieces = state.freeze(), .rest = Payload::of(std::move(rest))};
  add(Payload::of(begin_snapshot(head)));
  if (job_->pieces == nullptr) add_end();
  return true;
}

void SnapshotSaver::take_stub(const SnapshotHead& head, StateMachine& state, Duration wait) {
  state_ = &state;
  Bytes rest;
  add_section(rest, kEndOfStub);
  job_ = Job{.round = head.round,
             .pieces = state.state_store()->sync(head.round),
             .rest = Payload::of(std::move(rest)),
             .is_stub = true};
  stub_due_at_ = shared_.now.after(wait);
  add(Payload::of(begin_snapshot(head)));
}

void SnapshotSaver::receive(const SnapshotName& name) {
  job_ = Job{.round = name.round, .foreign = name, .unchecked_head = SnapshotSections(name.size)};
}

void SnapshotSaver::add(Payload bytes) {
  job_->added += bytes.size();
  job_->checksum.add(bytes.bytes());
  job_->waiting.push_back(std::move(bytes));
}

void SnapshotSaver::abandon() {
  if (!job_.has_value() || job_->has_all()) return;
  SYNOD_MARK("saver.abandons-a-snapshot");
  drop_job();
}

void SnapshotSaver::drop_job() {
  if (!is_receiving()) shared_.outbox.event(SnapshotTaken{});
  job_.reset();
  waits_since_.reset();
}

// The larger the snapshot, the more another attempt costs this node and the sender.
void SnapshotSaver::part_found_no_space() {
  part_since_.reset();
  has_leftover_ = false;
  if (!job_.has_value()) return;
  SYNOD_MARK("saver.finds-no-space");
  const std::uint64_t size = is_receiving() ? job_->foreign->size : job_->added;
  const auto pauses = static_cast<int>(std::min<std::uint64_t>(1 + (size >> 24), 120));
  lacks_space_until_ = shared_.now.after(pauses * shared_.options.idle_interval);
  drop_job();
}

void SnapshotSaver::fail() {
  std::string text = "this node cannot save its state" + in_brackets(state_->snapshot_failure()) +
                     ", so its journal keeps growing: correct the program, and restart the node";
  if (!failure_.has_value()) shared_.outbox.event(Warning{text});
  failure_ = {shared_.now, std::move(text)};
  drop_job();
}

bool SnapshotSaver::has_room() const {
  return job_->added - job_->handed_out < shared_.options.limits.snapshot_part_bytes;
}

// About one part's worth. False if the state fails.
bool SnapshotSaver::add_pieces() {
  using Next = FrozenState::Next;
  Bytes bytes;
  Next next = Next::kPiece;
  const auto save = [&](Bytes& out) {
    return (next = job_->pieces->save_piece(out)) == Next::kPiece;
  };
  while (bytes.size() < shared_.options.limits.snapshot_part_bytes && add_section(bytes, save)) {
  }
  const bool waits = next == Next::kLater && bytes.empty();
  waits_since_ = waits ? std::optional(waits_since_.value_or(shared_.now)) : std::nullopt;
  if (!bytes.empty()) add(Payload::of(std::move(bytes)));
  if (next != Next::kEnd) return next != Next::kFailed;
  job_->pieces.reset();
  add_end();
  return true;
}

void SnapshotSaver::add_end() {
  add(std::exchange(job_->rest, {}));
  Bytes seal;
  ByteWriter(seal).u64(job_->checksum.value());
  add(Payload::of(std::move(seal)));
}

SnapshotPart SnapshotSaver::next_part() {
  Job& job = *job_;
  const auto size = std::min<std::uint64_t>(job.added - job.handed_out,
                                            shared_.options.limits.snapshot_part_bytes);
  Bytes bytes;
  bytes.reserve(size);
  while (bytes.size() < size) {
    Payload& front = job.waiting.front();
    const auto taken = std::min<std::size_t>(front.size(), size - bytes.size());
    ByteWriter(bytes).raw(front.bytes().first(taken));
    front = front.slice(taken, front.size() - taken);
    if (front.size() == 0) job.waiting.pop_front();
  }
  job.handed_out += size;
  return {.round = job.round,
          .offset = job.handed_out - size,
          .bytes = Payload::of(std::move(bytes)),
          .size_min = job.foreign.has_value() ? job.foreign->size : job.added,
          .is_last = job.has_all() && job.handed_out == job.added};
}

// Why the incoming snapshot is unusable; empty if it is sound so far.
std::string SnapshotSaver::check(const SnapshotPart& part) {
  if (part.is_last && job_->checksum.value() != job_->foreign->checksum) {
    return refusal(part.round, std::nullopt);
  }
  if (!job_->unchecked_head.has_value()) return {};
  std::span<const std::byte> bytes = part.bytes.bytes();
  const std::optional<Bytes> head = job_->unchecked_head->next(bytes);
  if (!head.has_value() && !part.is_last && !job_->unchecked_head->is_malformed()) return {};
  job_->unchecked_head.reset();
  return refusal_of_foreign(part.round,
                            head.has_value() ? decode_head(part.round, *head) : std::nullopt);
}

std::string SnapshotSaver::refusal(RoundNum round, const std::optional<SnapshotHead>& head) const {
  const std::string name = "the snapshot of round " + to_string(round);
  if (!head.has_value()) return name + " is damaged, or of another version of Synod";
  if (!head->version.includes(shared_.versions.oldest)) {
    return name + " is too old: " + synod::refusal(shared_.versions, head->version);
  }
  const ClusterId cluster = identity_of(shared_.options.cluster, head->membership.genesis);
  const ClusterId own = cluster_ != ClusterId() ? cluster_ : shared_.options.cluster_id;
  if (own == ClusterId() || cluster == own) return {};
  return name + " belongs to cluster " + to_string(cluster) +
         ", but this node belongs to cluster " + to_string(own);
}

std::string SnapshotSaver::refusal_of_foreign(RoundNum round,
                                              const std::optional<SnapshotHead>& head) const {
  if (std::string why = refusal(round, head); !why.empty()) return why;
  std::vector<RoundNum> barred = shared_.skips.voids;
  for (const SkipAttempt& pledge : shared_.skips.pledges) barred.push_back(pledge.round);
  const RoundNum wrong = first_misapplied(barred, round, head->voided);
  if (wrong == RoundNum(0)) return {};
  return "the snapshot of round " + to_string(round) + " has applied round " + to_string(wrong) +
         ", which an operator has skipped";
}

void SnapshotSaver::settle() {
  if (is_idle() && std::exchange(has_leftover_, false)) {
    part_since_ = shared_.now;
    shared_.outbox.save({});
  }
  if (!job_.has_value()) return;
  if (job_->pieces != nullptr && has_room() && !add_pieces()) return fail();
  if (part_since_.has_value() || (has_room() && !job_->has_all())) return;
  if (job_->is_stub && shared_.now < stub_due_at_) return;
  SnapshotPart part = next_part();
  if (const std::string why = is_receiving() ? check(part) : ""; !why.empty()) {
    job_.reset();
    if (std::exchange(warned_of_refusal_, true)) return;
    return shared_.outbox.event(
        Warning{why + ": this node does not install it. Check where it comes from"});
  }
  part_since_ = shared_.now;
  has_leftover_ = !part.is_last;
  shared_.outbox.save(std::move(part));
}

Timestamp SnapshotSaver::deadline() const {
  return job_.has_value() && stub_due_at_ > shared_.now ? stub_due_at_ : Timestamp::max();
}

bool SnapshotSaver::part_saved() {
  part_since_.reset();
  if (!job_.has_value() || !job_->has_all() || job_->handed_out < job_->added) return false;
  saved_ = SnapshotName{{job_->round, job_->added}, job_->checksum.value()};
  saved_->is_stub = job_->is_stub;
  const bool is_foreign = is_receiving();
  const Duration pause = job_->pause;
  job_.reset();
  warned_of_refusal_ = false;
  if (!is_foreign) failure_.reset();
  shared_.outbox.event(is_foreign ? Event(SnapshotFetched{*saved_})
                                  : SnapshotTaken{*saved_, pause});
  return is_foreign;
}

std::optional<RoundNum> SnapshotSaver::taking() const {
  return job_.has_value() && !is_receiving() ? std::optional(job_->round) : std::nullopt;
}

std::optional<RoundNum> SnapshotSaver::taking_whole() const {
  return job_.has_value() && job_->is_stub ? std::nullopt : taking();
}

bool SnapshotSaver::has_trouble() const {
  if (lacks_space() || shared_.state_hangs) return true;
  if (waits_since_.has_value() && shared_.hangs(*waits_since_)) return true;
  if (part_since_.has_value()) return shared_.hangs(*part_since_);
  return failure_.has_value() &&
         shared_.now.since(failure_->at) < 30 * shared_.options.idle_interval;
}

void SnapshotSaver::show(SnapshotStatus& status) const {
  status.saved = saved_;
  if (failure_.has_value()) status.failure = failure_->text;
  if (!job_.has_value()) return;
  status.work = is_receiving() ? SnapshotWork::kFetching : SnapshotWork::kSaving;
  status.bytes_done = job_->handed_out;
  if (job_->has_all()) status.bytes_total = job_->added;
  if (is_receiving()) status.bytes_total = job_->foreign->size;
}

}  // namespace synod::protocol
