// The state of each group.
#pragma once

#include <cstdint>
#include <tuple>

#include <synod/decorations/membership.hpp>
#include <synod/state.hpp>

namespace shards {

inline constexpr char kClusterName[] = "shards";

struct Counter {
  using Entry = std::uint64_t;    // What to add.
  using Outcome = std::uint64_t;  // The new value.
  struct Query {
    template <class Archive>
    void serialize(Archive& /*archive*/) {}
  };

  Outcome apply(const synod::ApplyContext& /*context*/, Entry amount) { return value += amount; }
  [[nodiscard]] std::uint64_t answer(const Query& /*query*/) const { return value; }
  [[nodiscard]] std::uint64_t digest() const { return value; }
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) {
    archive(value);
  }
  auto components() { return std::tie(members); }

  std::uint64_t value = 0;
  synod::Membership members;  // Lets the group move to other machines.
};

}  // namespace shards
