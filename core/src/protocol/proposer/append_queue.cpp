#include "protocol/proposer/append_queue.hpp"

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

}  // namespace synod::protocol
