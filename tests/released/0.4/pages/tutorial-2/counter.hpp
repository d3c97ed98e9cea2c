// counter.hpp
#pragma once
#include <cereal/types/variant.hpp>
#include <synod/state.hpp>

struct Add {
  std::int64_t amount = 0;
  void serialize(auto& archive) { archive(amount); }
};
struct Multiply {
  std::int64_t factor = 1;
  void serialize(auto& archive) { archive(factor); }
};
struct Counter {
  using Entry = std::variant<Add, Multiply>;
  using Outcome = std::int64_t;
  static constexpr synod::StateVersion kVersion = 1;
  static synod::StateVersion version_of(const Entry& entry) { return std::holds_alternative<Multiply>(entry) ? 1 : 0; }
  Outcome apply(const synod::ApplyContext&, const Entry& entry) {
    if (const Add* add = std::get_if<Add>(&entry)) return value += add->amount;
    return value *= std::get<Multiply>(entry).factor;
  }
  void serialize(auto& archive) { archive(value); }
  std::int64_t value = 0;
};
