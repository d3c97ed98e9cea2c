#include "disk/readers.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include <synod/detail/state_adapter.hpp>
#include <synod/status.hpp>

#include "disk/tasks.hpp"

namespace synod::disk {
namespace {

absl::Status read_error(AppendErrorKind kind, std::string detail) {
  return to_status({.kind = kind, .fate = Fate::kDidNotHappen, .detail = std::move(detail)});
}

// Takes a free lane, which the mark frees at its end. If all are taken, the read has no mark.
ThreadMark mark_of_reader(WatchedNode* node) {
  for (auto lane = Whereabouts::kFirstReader; node != nullptr && lane < Whereabouts::kLanes;
       ++lane) {
    std::uint32_t nobody = 0;
    if (node->threads[lane].compare_exchange_strong(nobody, node->calling_thread()))
      return {node, StallPlace::kAnswer, 0, lane};
  }
  return {nullptr, StallPlace::kAnswer};
}

}  // namespace

void Readers::add(Read read) {
  expire_at_ = std::min(expire_at_, read.deadline);
  waiting_.push_back(std::move(read));
  if (waiting_.size() <= limits_.reads_max) return begin_due();
  std::deque<Read> refused;
  refused.push_back(std::move(waiting_.back()));
  waiting_.pop_back();
  fail(std::move(refused),
       read_error(AppendErrorKind::kOverloaded, "too many reads wait for the database"));
}

void Readers::set_committed(std::optional<RoundNum> round) {
  committed_ = round;
  begin_due();
}

void Readers::expire(Timestamp now) {
  if (now < expire_at_) return;
  expire_at_ = Timestamp::max();
  std::deque<Read> late;
  for (Read& read : std::exchange(waiting_, {})) {
    if (read.deadline > now) expire_at_ = std::min(expire_at_, read.deadline);
    (read.deadline > now ? waiting_ : late).push_back(std::move(read));
  }
  fail(std::move(late),
       read_error(AppendErrorKind::kDeadline, "the database is busy with entries or other reads"));
}

void Readers::fail_all(const absl::Status& why) { fail(std::exchange(waiting_, {}), why); }

// Answers in a later turn, because the caller may be inside a step of the replica.
void Readers::fail(std::deque<Read> reads, const absl::Status& why) {
  if (reads.empty()) return;
  work_.answer([reads = std::move(reads), why]() mutable {
    for (Read& read : reads) read.done(why);
  });
}

// Each reader has one read in reserve. The others wait here, where they can fail at their deadline.
void Readers::begin_due() {
  while (!waiting_.empty() && committed_ >= waiting_.front().round &&
         running_ < 2 * limits_.readers) {
    auto read = std::make_shared<std::pair<Read, Ending>>(std::move(waiting_.front()), Ending());
    waiting_.pop_front();
    ++running_;
    const auto call = [this, read] { return (read->second = perform(read->first)).other; };
    work_.run(
        Lane::kRead, Duration::zero(),
        [read, call] { read->second.other = without_exception(call); },
        [this, read, era = health_.era()] { end(read->first, read->second, era); });
  }
}

void Readers::end(Read& read, const Ending& ending, std::uint64_t era) {
  --running_;
  if (!health_.report(era, ending.of_database)) begin_due();
  if (ending.of_database.ok()) return read.done(ending.other);
  read.done(read_error(AppendErrorKind::kStorage,
                       "the database: " + std::string(ending.of_database.message())));
}

// On a reader's lane.
Readers::Ending Readers::perform(Read& read) const {
  absl::StatusOr<std::unique_ptr<DatabaseView>> made = database_.view();
  if (!made.ok()) return {.of_database = made.status()};
  DatabaseView& view = **made;
  const absl::StatusOr<Payload> head = view.row(kHeadRow);
  const absl::StatusOr<Payload> fields = head.ok() ? view.row(kFieldsRow) : head.status();
  if (!fields.ok()) return {.of_database = fields.status()};
  const RoundNum round(ByteReader(head->bytes()).u64());
  if (fields->size() == 0 || round < read.round) {
    return {.other = read_error(AppendErrorKind::kNoState, "the node is loading a snapshot")};
  }
  const ThreadMark mark = mark_of_reader(watched_);
  std::unique_ptr<StateMachine> state;
  std::string failure =
      adapter::caught("the state's constructor", [&] { state = type_.make(nullptr); });
  if (failure.empty() && !load_fields(*state, *fields)) failure = state->snapshot_failure();
  if (!failure.empty()) return {.other = absl::InternalError(failure)};
  view.set_round(round);
  read.function({round, *state, view});
  return {.of_database = view.trouble()};
}

}  // namespace synod::disk
