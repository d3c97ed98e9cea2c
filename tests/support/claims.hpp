// A state with claims that expire by the replicated time.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stdexcept>

#include <cereal/types/map.hpp>

#include <synod/state.hpp>

namespace synod::test {

struct Claims {
  using Entry = std::uint8_t;  // One of these two, or else the seconds of a new claim.
  static constexpr Entry kIgnoresTime = 1;
  static constexpr Entry kReadsTime = 2;
  using Outcome = void;

  void apply(const ApplyContext& context, Entry entry) {
    if (entry == kIgnoresTime) return;
    see(context);
    if (entry == kReadsTime) return;
    deadlines[context.round] = context.after(std::chrono::seconds(entry));
    if (on_made) on_made(context.round, std::chrono::seconds(entry));
  }
  [[nodiscard]] std::optional<LogTime> wake_at() const {
    if (deadlines.empty()) return std::nullopt;
    return std::ranges::min_element(deadlines, {}, [](const auto& each) { return each.second; })
        ->second;
  }
  void on_time(const ApplyContext& context) {
    see(context);
    std::erase_if(deadlines, [&context](const auto& claim) {
      if (claim.second <= context.now() && on_expired) on_expired(claim.first);
      return claim.second <= context.now();
    });
  }
  void see(const ApplyContext& context) {
    if (context.now() < seen) throw std::logic_error("the time has stepped back");
    seen = context.now();
  }
  void serialize(auto& archive) { archive(deadlines, seen); }

  std::map<RoundNum, LogTime> deadlines;
  LogTime seen;

  // Every node, and every replay, calls them.
  static inline std::function<void(RoundNum, Duration)> on_made;
  static inline std::function<void(RoundNum)> on_expired;
};

}  // namespace synod::test
