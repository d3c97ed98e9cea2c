// Appends that a node handles as one object, from their request to their end.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <tuple>
#include <utility>

#include <absl/container/inlined_vector.h>

#include <synod/decoration.hpp>
#include <synod/detail/run_result.hpp>

namespace synod {

// An AppendRequest without its entry and its caller.
struct AppendTerms {
  Importance importance = Importance::kGainLeadership;
  RoundRange rounds = {};
  Timestamp deadline = Timestamp::max();
  NodeId on_behalf_of = NodeId(0);
  bool is_first = false;
  bool until_certain = false;
  Duration certain_within = Duration::zero();
  std::shared_ptr<RetryPolicy> retry;
};

// Of an AppendTerms or an AppendRequest, to compare or to assign them.
[[nodiscard]] auto terms_of(auto& from) {
  return std::tie(from.importance, from.rounds, from.deadline, from.on_behalf_of, from.is_first,
                  from.until_certain, from.certain_within, from.retry);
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

}  // namespace synod
