// A state whose entries and queries give nothing back.
#pragma once

#include <cstdint>
#include <stdexcept>

#include <synod/state.hpp>

namespace synod::test {

struct Tally {
  using Entry = std::int64_t;
  using Outcome = void;
  using Query = std::int64_t;

  void apply(const ApplyContext& /*context*/, const Entry& amount) { sum += amount; }
  // Fails unless the query is the sum.
  void answer(const Query& expected) const {
    if (expected != sum) throw std::runtime_error("another sum");
  }
  void serialize(auto& archive) { archive(sum); }

  std::int64_t sum = 0;
};

}  // namespace synod::test
