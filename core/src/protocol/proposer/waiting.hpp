// What waits for this node to propose it: appends, and rounds that must be settled.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include <synod/append.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>
#include <synod/replica.hpp>

#include "protocol/shared/allowance.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/values/packed_entries.hpp"

namespace synod::protocol {

// A batch that is exactly one run shares it. A part of a run is copied, because the batch would
// keep all of the run in memory, beyond what the limits count.
class GatheredEntries {
 public:
  [[nodiscard]] std::size_t size() const { return whole_.size() + copies_.size(); }

  void add(Entry&& entry) {
    if (!whole_.empty()) copy_whole();
    copies_.push_back(std::move(entry));
  }
  // Adds `count` entries of `run`, beginning at `from`.
  [[gnu::noinline]] void add(const EntryRun& run, std::size_t from, std::size_t count) {
    if (size() == 0 && count == run.size()) {
      whole_ = run;
      return;
    }
    if (copies_.empty()) copies_.reserve(size() + count);
    copy_whole();
    copies_.insert(copies_.end(), run.begin() + from, run.begin() + from + count);
  }
  // Leaves none. The leader encodes the batch here, once for its journal and for all frames.
  [[nodiscard]] EntryRun take() {
    if (copies_.empty()) return packed(std::exchange(whole_, {}));
    // A lone entry needs no vector, so the next batch can use this one.
    EntryRun run =
        copies_.size() == 1 ? EntryRun(std::move(copies_[0])) : packed(std::move(copies_));
    copies_.clear();
    return run;
  }
  void shrink_to_fit() { copies_.shrink_to_fit(); }

 private:
  [[gnu::noinline]] void copy_whole() {
    const EntryRun whole = std::exchange(whole_, {});
    copies_.append_range(whole);
  }

  // At most one of them has entries.
  EntryRun whole_;
  std::vector<Entry> copies_;

  SYNOD_RECORDED(whole_, copies_);
};

// The entries of an Append that have not left yet.
struct QueuedRun {
  Append append;
  std::size_t left = 0;  // So many have.

  [[nodiscard]] std::size_t size() const { return append.entries().size() - left; }
  [[nodiscard]] const Entry& operator[](std::size_t place) const {
    return append.entries()[left + place];
  }
  [[nodiscard]] Entry take() {
    ++left;
    if (append.run.empty()) return std::move(append.entry);
    return append.run[left - 1];
  }
  void take(std::size_t count, GatheredEntries& taken) {
    const std::size_t from = std::exchange(left, left + count);
    if (append.run.empty()) return taken.add(std::move(append.entry));
    taken.add(append.run, from, count);
    if (left > size() && size() > 0) let_go();
  }
  // Frees the entries that have left, because the limits no longer count them.
  [[gnu::noinline]] void let_go() {
    append.run = std::vector(append.run.begin() + std::exchange(left, 0), append.run.end());
  }
  // The first entry, with the same wishes.
  [[nodiscard]] Append take_append() {
    return {take(), append.importance, append.rounds, append.deadline, append.on_behalf_of};
  }
  [[nodiscard]] std::uint64_t room() const {
    std::uint64_t bytes = 0;
    for (const Entry& entry : append.entries().subspan(left)) bytes += room_of(entry);
    return bytes;
  }
};

// A queue that keeps its buffer: once it has grown, nothing is allocated per run. Invariant: a run
// with several entries has only entries of the state.
class AppendQueue {
 public:
  using Iterator = std::vector<QueuedRun>::iterator;
  using ConstIterator = std::vector<QueuedRun>::const_iterator;

  [[nodiscard]] Iterator begin() { return runs_.begin() + head(); }
  [[nodiscard]] Iterator end() { return runs_.end(); }
  [[nodiscard]] ConstIterator begin() const { return runs_.begin() + head(); }
  [[nodiscard]] ConstIterator end() const { return runs_.end(); }
  [[nodiscard]] bool empty() const { return head_ == runs_.size(); }
  // Of all entries: their number, and the sum of room_of().
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }

  // `room` is run.room().
  void push_back(QueuedRun&& run, std::uint64_t room) {
    if (head_ >= 64 && head_ * 2 >= runs_.size()) {
      runs_.erase(runs_.begin(), begin());
      head_ = 0;
    }
    size_ += run.size();
    bytes_ += room;
    runs_.push_back(std::move(run));
  }
  void push_front(QueuedRun&& run) { insert(0, std::move(run)); }
  // Overtakes the entries of the state, and no others. It leaves one of them before itself, so they
  // get at least half of the rounds.
  void push_early(QueuedRun&& run);

  // The first entry of a run leaves. Call erase() after the last one.
  [[nodiscard]] Entry take(Iterator run) {
    --size_;
    bytes_ -= room_of((*run)[0]);
    return run->take();
  }
  // The same for `count` entries with so many bytes of `payload`, which go to the end of `taken`.
  void take(Iterator run, std::size_t count, std::uint64_t payload, GatheredEntries& taken) {
    size_ -= count;
    bytes_ -= payload + count * kEntryOverhead;
    run->take(count, taken);
  }
  // Cheap at the front, where runs are taken from nearly always. Requires: the run is empty.
  Iterator erase(Iterator run) {
    SYNOD_CHECK(run->size() == 0, "an entry leaves the queue only by take()");
    if (run != begin()) return runs_.erase(run);
    run->append.run = {};
    ++head_;
    if (empty()) clear();
    return begin();
  }
  // Erases all empty runs.
  void sweep();

 private:
  [[nodiscard]] std::ptrdiff_t head() const { return static_cast<std::ptrdiff_t>(head_); }
  [[nodiscard]] std::size_t runs() const { return runs_.size() - head_; }
  // Cheap near the front.
  void insert(std::size_t place, QueuedRun&& run);
  void clear() {
    runs_.clear();
    head_ = 0;
  }

  std::vector<QueuedRun> runs_;
  std::size_t head_ = 0;  // The runs before this index have left the queue.
  std::size_t size_ = 0;
  std::uint64_t bytes_ = 0;

  SYNOD_RECORDED(runs_, head_, size_, bytes_);
};

// It outlasts each campaign and each lead. No entry in here has been proposed, so an append that
// fails here has had no effect.
class Waiting {
 public:
  explicit Waiting(Shared& shared) : shared_(shared) {}

  // Returns false, and leaves `run` as it is, unless the queue has room for all of it. Requires: a
  // run with several entries has only entries of the state.
  [[nodiscard]] bool try_to_enqueue(QueuedRun& run);
  // A new entry of the protocol itself, which no load of clients may hold up. No caller waits for
  // it, so if it is lost, its sender must try again.
  void enqueue_built_in(EntryKind kind, Payload payload);
  void enqueue_built_in(Entry entry);
  void fail_all(const AppendError& error);
  // Fails the appends whose deadline has passed.
  void expire();
  // Fails the appends of `run`, and leaves it empty.
  void fail(AppendQueue::Iterator run, const AppendError& error);
  [[nodiscard]] AppendQueue& appends() { return appends_; }
  [[nodiscard]] const AppendQueue& appends() const { return appends_; }

  // The leader settles every round up to `round`, with no-ops if no appends wait.
  void settle_up_to(RoundNum round) { settle_to_ = std::max(settle_to_, round); }
  [[nodiscard]] RoundNum settle_to() const { return settle_to_; }

  // Limits the bytes a second that the leader takes from the queue; 0: no limit.
  void set_rate_max(std::uint64_t rate) {
    if (rate != allowance_.rate()) allowance_ = Allowance(rate);
  }
  [[nodiscard]] std::uint64_t rate_max() const { return allowance_.rate(); }
  [[nodiscard]] Allowance& allowance() { return allowance_; }

 private:
  Shared& shared_;
  AppendQueue appends_;
  RoundNum settle_to_;
  Allowance allowance_{0};

  SYNOD_RECORDED(appends_, settle_to_, allowance_);
};

}  // namespace synod::protocol
