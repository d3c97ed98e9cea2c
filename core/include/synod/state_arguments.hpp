// File: state_arguments.hpp
//
// Arguments for the constructor of a state:
//
//   synod::Node<Shop> node(io, options, synod::tcp(address), synod::journal("data"),
//                          synod::arguments(catalogue, std::ref(metrics)));
#pragma once

#include <functional>
#include <memory>
#include <tuple>
#include <type_traits>
#include <utility>

namespace synod {

// Makes an initial state.
template <class S>
using StateMaker = std::function<std::unique_ptr<S>()>;

// What arguments() returns.
template <class... Values>
struct StateArguments {
  std::tuple<Values...> values;  // For the constructor, in its order.

  // A function that makes an S from these arguments, as often as it is called.
  template <class S>
  [[nodiscard]] StateMaker<S> maker() && {
    static_assert(std::is_constructible_v<S, const Values&...>,
                  "synod::State: the state needs a default constructor, or one that takes the "
                  "values of synod::arguments(…) as constants");
    if constexpr (std::is_constructible_v<S, const Values&...>) {
      return [kept = std::make_shared<const std::tuple<Values...>>(std::move(values))] {
        return std::apply(&make<S>, *kept);
      };
    }
    return nullptr;
  }

 private:
  template <class S>
  static std::unique_ptr<S> make(const Values&... each) {
    return std::make_unique<S>(each...);
  }
};

// The node keeps copies, and makes a state from them at its start and for each snapshot that it
// loads. A state on disk is also made for each read, on other threads. Whatever decides what
// apply() does must be the same on all nodes.
template <class... Values>
[[nodiscard]] StateArguments<std::decay_t<Values>...> arguments(Values&&... values) {
  return {{std::forward<Values>(values)...}};
}

}  // namespace synod
