// File: append_waiters.hpp
//
// Runs of appends, which a node handles as one object from their request to their end, and the
// table of those whose callers wait for the result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include <absl/container/inlined_vector.h>
#include <synod/cancellation.hpp>
#include <synod/decoration.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/run_result.hpp>

namespace synod {

// An AppendRequest without its entry and its caller.
struct AppendTerms {
  Importance importance = Importance::kGainLeadership;
  RoundRange rounds = {};
  Timestamp deadline = Timestamp::max();
  NodeId on_behalf_of = NodeId(0);
  bool is_first = false;
  bool copies_may_differ = false;
  bool until_certain = false;
  Duration certain_within = Duration::zero();
  std::shared_ptr<RetryPolicy> retry;
};

// Of an AppendTerms or an AppendRequest, to compare or to assign them.
[[nodiscard]] auto terms_of(auto& from) {
  return std::tie(from.importance, from.rounds, from.deadline, from.on_behalf_of, from.is_first,
                  from.until_certain, from.certain_within, from.retry, from.copies_may_differ);
}

// Whether a client may have handed the entry to another node as well. `terms` as for terms_of().
[[nodiscard]] bool may_be_elsewhere(const Entry& entry, const auto& terms) {
  return !entry.id.origin.is_nil() && !terms.is_first;
}

// Those who wait for the appends of a run, by place. The parts of a run that was split share them.
class AppendCallers {
 public:
  using Dones = absl::InlinedVector<AppendDone, 1>;

  virtual ~AppendCallers() = default;
  // The appends from `place` on have ended. Each ends once.
  virtual void end(std::size_t place, RunResult&& result) = 0;
  // Null unless each caller is an AppendDone.
  [[nodiscard]] virtual Dones* dones() { return nullptr; }
};

// Invariant: the entries of a run with several are of the state. They have consecutive numbers of
// one origin, or no ids yet. A run that was moved from is empty.
class AppendRun {
 public:
  using Entries = absl::InlinedVector<Entry, 1>;

  AppendRun() = default;
  explicit AppendRun(AppendRequest&& request);
  // `place` is that of the first entry's caller.
  AppendRun(AppendTerms shared, Entries&& entries, std::shared_ptr<AppendCallers> callers,
            std::size_t place)
      : terms(std::move(shared)),
        entries_(std::move(entries)),
        size_(entries_.size()),
        callers_(std::move(callers)),
        place_(place) {}

  [[nodiscard]] std::size_t size() const { return callers_ ? size_ : 0; }
  [[nodiscard]] std::span<const Entry> entries() const { return {first(), size()}; }
  [[nodiscard]] std::span<Entry> entries_to_change() {
    unshare();
    return {entries_.data() + left_, size()};
  }
  // The entries, without a copy. Later changes of this run do not touch the result.
  [[nodiscard]] EntryRun share();
  // These two are of the first entry.
  [[nodiscard]] const Entry& entry() const { return *first(); }
  [[nodiscard]] const EntryId& id() const { return entry().id; }
  [[nodiscard]] std::uint64_t payload_bytes(std::size_t count) const {
    std::uint64_t bytes = 0;
    for (const Entry& each : entries().first(count)) bytes += each.payload.size();
    return bytes;
  }
  [[nodiscard]] bool may_be_elsewhere() const { return synod::may_be_elsewhere(entry(), terms); }

  // Takes the appends of `next`, if they continue this run and all callers are AppendDones.
  [[nodiscard]] bool try_to_join(AppendRun& next);

  // The callers of appends that have left their run.
  struct Callers {
    std::shared_ptr<AppendCallers> all;
    std::size_t place = 0;
  };
  // Returns the callers that the run had. Requires: it is not empty.
  [[nodiscard]] Callers exchange_callers(Callers others) {
    return {std::exchange(callers_, std::move(others.all)), std::exchange(place_, others.place)};
  }
  // These take the first appends out, at a cost in proportion to them, on average.
  [[nodiscard]] AppendRun take_front(std::size_t count);
  [[nodiscard]] AppendRequest take_request();
  [[nodiscard]] Callers drop_front(std::size_t count);

  AppendTerms terms;

 private:
  [[nodiscard]] bool is_continued_by(const AppendRun& next) const;
  [[nodiscard]] bool is_shared() const { return shared_.begin() != nullptr; }
  [[nodiscard]] const Entry* first() const {
    return (is_shared() ? shared_.begin() : entries_.data()) + left_;
  }
  void unshare() {
    if (is_shared()) copy_shared();
  }
  void copy_shared();  // Only those that stay.

  // At most one of these two has entries.
  EntryRun shared_;
  Entries entries_;
  std::size_t left_ = 0;                    // So many at the front have left.
  std::size_t size_ = 0;                    // Of those that stay.
  std::shared_ptr<AppendCallers> callers_;  // Null if the run is empty.
  std::size_t place_ = 0;
};

using WaiterSlot = std::uint32_t;
inline constexpr WaiterSlot kNoWaiter = 0xffffffffu;

// What holds for all appends of a waiter, beside their terms.
struct AppendProgress {
  static constexpr std::size_t kNoDecoration = ~std::size_t{0};
  enum class State : std::uint8_t {
    kFree,
    kInReplica,  // An attempt is under way.
    kTaken,      // A decoration makes one.
    kPausing,    // Between two attempts, or held by a decoration, or without a number.
    kEarly,      // It waits for the entry before it in its ordered stream.
    kAsking,     // All attempts failed, and the log is asked what became of the entry.
  };

  std::size_t below = 0;                 // Offered to the decorations before this one.
  std::size_t taken_by = kNoDecoration;  // The decoration that holds or took this attempt.
  std::uint32_t attempts = 0;
  State state = State::kFree;
  bool is_awaited = false;   // Other appends wait for it, so the limits do not apply.
  bool own = false;          // Its entry gets its number here.
  bool possible = false;     // An attempt may have taken effect, or may still do so.
  bool was_overdue = false;  // `last_error` then says so already.
  const Cancellation* cancellation = nullptr;  // The callers keep it alive.

  // Whether an attempt is under way that may have an effect after the append has ended.
  [[nodiscard]] bool is_out() const { return state == State::kInReplica || state == State::kTaken; }
};

// It has several appends only until one of them needs more than a first attempt. So a waiter with
// an error, a handle or a copy has one.
struct AppendWaiter : AppendRun, AppendProgress {
  AppendWaiter() = default;
  AppendWaiter(AppendRun&& given, std::size_t place)
      : AppendRun(std::move(given)), AppendProgress{.below = place} {}

  // The first appends, with the same progress. Requires: at least one stays.
  [[nodiscard]] AppendWaiter split_off(std::size_t count);

  std::unique_ptr<AppendError> last_error = nullptr;
  WaiterSlot next = kNoWaiter;   // Another one with the same id, or the next free one.
  std::uint32_t generation = 0;  // Changes when the slot is freed.
};

// The fate of the whole append. `possible`: an earlier attempt may have taken effect.
[[nodiscard]] inline Fate fate_of_all(Fate fate, bool possible) {
  return possible && fate == Fate::kDidNotHappen ? Fate::kUnknown : fate;
}

// Refers to a waiter that may have ended since.
struct WaiterHandle {
  WaiterSlot slot = kNoWaiter;
  std::uint32_t generation = 0;
};

// What a waiting append counts in a budget of memory, besides its payload. It is no sizeof, so that
// a change of a type's layout does not change what a node does.
inline constexpr std::uint64_t kWaiterBytes = 280;

// Slots are reused. To visit all waiters, go by slot. A split leaves the later appends in their
// slot. Adding and splitting invalidate all references to waiters.
class AppendWaiters {
 public:
  // Requires: `waiter` has one append, or at most unused_from() its id.
  WaiterSlot add(AppendWaiter&& waiter);
  // Both free the slot with its last append.
  AppendRun::Callers drop_front(WaiterSlot slot, std::size_t count);
  AppendWaiter remove(WaiterSlot slot);

  // The first waiter that has this id, or kNoWaiter; `next` leads to the others.
  [[nodiscard]] WaiterSlot find(const EntryId& id) const;
  // The same, after a split that makes it the waiter's first id, or its only one.
  [[nodiscard]] WaiterSlot begin_at(const EntryId& id);
  [[nodiscard]] WaiterSlot isolate(const EntryId& id);
  // How many consecutive numbers from `id` on no waiter has.
  [[nodiscard]] std::uint64_t unused_from(const EntryId& id) const;
  // Gives each append of these waiters a waiter of its own. Their slots keep their order.
  template <class Predicate>
  void split_up_if(Predicate matches) {
    for (WaiterSlot slot = 0; slot < slots(); ++slot) {
      if (slots_[slot].size() > 1 && matches(std::as_const(slots_[slot]))) spread(slot);
    }
  }
  void split_up() {
    split_up_if([](const AppendWaiter& /*any*/) { return true; });
  }

  [[nodiscard]] AppendWaiter& operator[](WaiterSlot slot) { return slots_[slot]; }
  [[nodiscard]] const AppendWaiter& operator[](WaiterSlot slot) const { return slots_[slot]; }
  // Of all appends.
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::uint64_t payload_bytes() const { return payload_bytes_; }
  // The number of slots, including free ones.
  [[nodiscard]] WaiterSlot slots() const { return static_cast<WaiterSlot>(slots_.size()); }
  [[nodiscard]] WaiterHandle handle(WaiterSlot slot) const {
    SYNOD_CHECK(slots_[slot].size() == 1, "A handle would not follow a split.");
    return {slot, slots_[slot].generation};
  }
  // True if the waiter has not ended.
  [[nodiscard]] bool holds(const WaiterHandle& handle) const {
    return slots_[handle.slot].generation == handle.generation &&
           slots_[handle.slot].state != AppendWaiter::State::kFree;
  }

 private:
  // By a waiter's last id, which stays while its first appends end.
  using Index = std::map<EntryId, WaiterSlot>;

  // Returns the slot of the first `count` appends.
  WaiterSlot split(WaiterSlot slot, std::size_t count);
  void spread(WaiterSlot slot);
  WaiterSlot link(AppendWaiter&& waiter);
  void unlink(WaiterSlot slot);

  std::vector<AppendWaiter> slots_;
  WaiterSlot free_ = kNoWaiter;
  std::size_t size_ = 0;
  std::uint64_t payload_bytes_ = 0;
  Index index_;             // The heads of the chains.
  Index::node_type spare_;  // So that one run at a time allocates nothing.
};

}  // namespace synod
