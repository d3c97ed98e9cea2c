#include "protocol/proposer/waiting.hpp"

#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {

void AppendQueue::insert(std::size_t place, QueuedRun&& run) {
  size_ += run.size();
  bytes_ += run.room();
  if (head_ == 0) {
    runs_.insert(runs_.begin(), std::move(run));
  } else {
    runs_[--head_] = std::move(run);
  }
  std::rotate(begin(), begin() + 1, begin() + 1 + static_cast<std::ptrdiff_t>(place));
}

// The runs that it overtakes or follows lose their first entry, so their places count entries.
void AppendQueue::push_early(QueuedRun&& run) {
  std::size_t behind = 0;  // The last entry that came early, plus one.
  for (std::size_t place = 0; place < runs() && place <= behind + 1; ++place) {
    QueuedRun& waiting = runs_[head_ + place];
    if (waiting[0].kind != EntryKind::kState) {
      behind = place + 1;
    } else if (waiting.size() > 1) {
      SYNOD_MARK("proposer.early-entry-splits-a-run");
      --size_;
      bytes_ -= room_of(waiting[0]);
      insert(place, {waiting.take_append()});
    }
  }
  insert(std::min(behind + 1, runs()), std::move(run));
}

void AppendQueue::sweep() {
  const auto is_empty = [](const QueuedRun& run) { return run.size() == 0; };
  runs_.erase(std::remove_if(begin(), end(), is_empty), end());
  if (empty()) clear();
}

bool Waiting::try_to_enqueue(QueuedRun& run) {
  const Limits& limits = shared_.options.limits;
  const std::uint64_t bytes = run.room();
  if (appends_.size() + run.size() > limits.queue_entries_max ||
      appends_.bytes() + bytes > limits.queue_bytes_max) {
    SYNOD_MARK("proposer.queue-full");
    return false;
  }
  // A decoration's entry overtakes those of the clients. Otherwise a lease could expire while its
  // extension waits, because the entries that advance the time go to the front of the queue.
  const bool is_early = run[0].kind == EntryKind::kComponent;
  is_early ? appends_.push_early(std::move(run)) : appends_.push_back(std::move(run), bytes);
  return true;
}

void Waiting::enqueue_built_in(EntryKind kind, Payload payload) {
  enqueue_built_in({.id = {}, .kind = kind, .payload = std::move(payload)});
}

void Waiting::enqueue_built_in(Entry entry) {
  Append append;
  append.entry = std::move(entry);
  append.entry.id = shared_.prng.entry_id();
  append.deadline = shared_.now.after(shared_.options.campaign_timeout * 4);
  appends_.push_front({std::move(append)});
}

[[gnu::noinline]] void Waiting::fail(AppendQueue::Iterator run, const AppendError& error) {
  while (run->size() > 0) shared_.outbox.event(AppendFailed{appends_.take(run).id, error});
}

void Waiting::fail_all(const AppendError& error) {
  for (auto run = appends_.begin(); run != appends_.end(); ++run) fail(run, error);
  appends_.sweep();
}

void Waiting::expire() {
  const std::size_t before = appends_.size();
  for (auto run = appends_.begin(); run != appends_.end(); ++run) {
    if (run->append.deadline > shared_.now) continue;
    SYNOD_MARK("proposer.deadline-in-the-queue");
    fail(run, {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen});
  }
  if (appends_.size() < before) appends_.sweep();
}

}  // namespace synod::protocol
