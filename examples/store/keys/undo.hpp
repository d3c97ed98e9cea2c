// What it takes to undo the writes of one script, and the effects that wait until they are kept.
//
// Each change adds a step. Undoing runs the steps backwards, so each finds the state as its change
// left it. Invariant: steps() and bytes() are equal on all nodes, because a script fails by them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include <absl/functional/any_invocable.h>

namespace store {

enum class Fate : std::uint8_t { kKept, kUndone };

class Undo {
 public:
  using Step = absl::AnyInvocable<void(Fate)>;

  [[nodiscard]] std::size_t steps() const { return counted_; }
  // Estimates the memory of the steps, and of the values that only they keep.
  [[nodiscard]] std::size_t bytes() const { return bytes_ + kStepBytes * counted_; }

  // `bytes` are those that the step holds.
  void add(std::size_t bytes, Step step) {
    count(1, bytes);
    add_uncounted(std::move(step));
  }
  void on(Fate wanted, std::size_t bytes, auto action) {
    add(bytes, [wanted, kept = std::move(action)](Fate fate) mutable {
      if (fate == wanted) kept();
    });
  }
  // For a step that only some nodes need.
  void add_uncounted(Step step) { steps_.push_back(std::move(step)); }
  void count(std::size_t steps, std::size_t bytes) {
    counted_ += steps;
    bytes_ += bytes;
  }

  // A step that shares a value is no reason to copy that before a change: the change will be undone
  // before the step runs.
  void share(const void* value) { ++shares_[value]; }
  [[nodiscard]] std::int64_t shares_of(const void* value) const {
    const auto found = shares_.find(value);
    return found != shares_.end() ? found->second : 0;
  }

  void end(Fate fate) {
    if (fate == Fate::kKept) {
      for (Step& step : steps_) step(fate);
    } else {
      for (; !steps_.empty(); steps_.pop_back()) steps_.back()(fate);
    }
  }

 private:
  static constexpr std::size_t kStepBytes = 128;

  std::vector<Step> steps_;
  std::size_t counted_ = 0;
  std::size_t bytes_ = 0;
  std::map<const void*, std::int64_t> shares_;
};

// The same for the parts of a stream: each function takes back one change of a T.
template <class T>
using Inverses = std::vector<absl::AnyInvocable<void(T&)>>;

template <class T>
void take_back(Inverses<T>& inverses, T& target) {
  for (; !inverses.empty(); inverses.pop_back()) inverses.back()(target);
}

}  // namespace store
