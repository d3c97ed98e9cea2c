// What the lines of names.inc are written with.
#pragma once

#include <concepts>
#include <cstdint>
#include <cstdlib>
#include <type_traits>
#include <variant>

#include <synod/state.hpp>

// An argument. The calls are compiled and linked, but never run.
template <class T>
T any() {
  std::abort();
}
template <class T>
void is_type() {}
template <class T>
void gives(std::type_identity_t<T> /*result*/) {}
template <class T>
void is_field(std::type_identity_t<T>& /*field*/) {}

// The argument of templates that take a state.
struct Sample {
  struct Entry {
    synod::EntryId number;
    std::int64_t more = 0;
    [[nodiscard]] synod::EntryId id() const { return number; }
    void serialize(auto& archive) { archive(number.high, number.low, more); }
  };
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext&, const Entry& entry) { return value += entry.more; }
  void serialize(auto& archive) { archive(value); }
  std::int64_t value = 0;
};
