// The outcomes that the table of origins keeps for one session.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/origin.hpp>

namespace synod::protocol {

// By ascending number, within kOutcomeBytesMax. A client that pipelines releases one outcome with
// each entry, so a release moves no others.
class KeptOutcomes {
 public:
  // Does nothing if there is no room.
  void keep(std::uint64_t number, Payload outcome) {
    const std::size_t total = bytes() + outcome.size() + kOutcomeOverhead;
    if (total > kOutcomeBytesMax) return;
    bytes_ = total;
    if (released_ > outcomes_.size() / 2) compact();
    const auto after = std::ranges::upper_bound(outcomes_, number, {}, &Outcome::number);
    outcomes_.insert(after, {number, std::move(outcome)});
  }
  // Null if it is not kept. Valid until the next call of any method.
  [[nodiscard]] const Payload* find(std::uint64_t number) const {
    const std::span<const Outcome> all = kept();
    const auto found = std::ranges::lower_bound(all, number, {}, &Outcome::number);
    return found != all.end() && found->number == number ? &found->bytes : nullptr;
  }
  // Requires: keep() gets no such number afterwards.
  void release_below(std::uint64_t number) {
    for (; released_ < outcomes_.size() && outcomes_[released_].number < number; ++released_) {
      bytes_ = bytes() - outcomes_[released_].bytes.size() - kOutcomeOverhead;
      outcomes_[released_].bytes = {};
    }
  }
  // Checks the invariants of decoded outcomes.
  [[nodiscard]] bool is_sound() const {
    return bytes() <= kOutcomeBytesMax && std::ranges::is_sorted(kept(), {}, &Outcome::number);
  }

  static auto fields(auto& all) {
    all.compact();
    return std::tie(all.outcomes_);
  }
  friend bool operator==(const KeptOutcomes& a, const KeptOutcomes& b) {
    return std::ranges::equal(a.kept(), b.kept());
  }

 private:
  struct Outcome {
    std::uint64_t number = 0;
    Payload bytes;

    friend bool operator==(const Outcome&, const Outcome&) = default;
    static auto fields(auto& outcome) { return std::tie(outcome.number, outcome.bytes); }
  };

  [[nodiscard]] std::span<const Outcome> kept() const {
    return std::span(outcomes_).subspan(released_);
  }
  void compact() const {
    const auto released = static_cast<std::ptrdiff_t>(std::exchange(released_, 0));
    outcomes_.erase(outcomes_.begin(), outcomes_.begin() + released);
  }
  [[nodiscard]] std::size_t bytes() const {
    if (!bytes_.has_value()) {
      bytes_ = 0;
      for (const Outcome& each : kept()) *bytes_ += each.bytes.size() + kOutcomeOverhead;
    }
    return *bytes_;
  }

  mutable std::vector<Outcome> outcomes_;
  mutable std::size_t released_ = 0;          // So many at the front are no longer kept.
  mutable std::optional<std::size_t> bytes_;  // Once they were asked for.

  SYNOD_RECORDED(outcomes_, released_, bytes_);
};

}  // namespace synod::protocol
