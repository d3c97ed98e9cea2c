// counter.hpp
#pragma once
#include <cereal/types/variant.hpp>
#include <synod/state.hpp>

struct Add {
  std::int64_t amount = 0;
  void serialize(auto& archive) { archive(amount); }
};
struct Counter {
  using Entry = std::variant<Add>;  // A later release can add kinds.
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext&, const Entry& entry) { return value += std::get<Add>(entry).amount; }
  void serialize(auto& archive) { archive(value); }
  std::int64_t value = 0;
};
