// File: component_census.hpp
//
// Finds a component that a state holds, but that its components() omits. Not for applications.
//
// C++23 cannot list the members of a class. The compiler can only find the direct members of an
// aggregate, by trying to initialise it. The node finds the others when it makes its first state.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include <synod/component.hpp>

namespace synod {
namespace component_census {

// These three initialise any member, a component that is not listed, and only a member like
// std::any.
struct AnyValue {
  template <class T>
  operator T() const;  // NOLINT: meant to convert.
};
template <class... Listed>
struct Unlisted {
  template <class T>
    requires requires { sizeof(T); } && std::derived_from<T, Component> &&
             (!(std::same_as<T, std::remove_cvref_t<Listed>> || ...))
  operator T() const;  // NOLINT: meant to convert.
};
struct Stranger {};

// Whether a member of the aggregate S, after those that `Before` initialise, takes a `Probe`.
template <class S, class Probe, class... Before>
consteval bool takes() {
  if constexpr (sizeof...(Before) > 0 && !std::is_constructible_v<S, Before..., AnyValue>) {
    return false;
  } else if constexpr (std::is_constructible_v<S, Before..., Probe> &&
                       !std::is_constructible_v<S, Before..., Stranger>) {
    return true;
  } else {
    return takes<S, Probe, Before..., AnyValue>();
  }
}

// `Type` is the probe for the result of components(). A vector hides its types, so it has none.
template <class Tie>
struct ProbeFor {};
template <class... Listed>
struct ProbeFor<std::tuple<Listed...>> {
  using Type = Unlisted<Listed...>;
};

// The result of components(), or an empty tuple if the state has no such function.
template <class S>
auto listed_by([[maybe_unused]] S& state) {
  if constexpr (requires { state.components(); }) {
    return state.components();
  } else {
    return std::tuple<>();
  }
}
template <class S>
using ProbeOf = ProbeFor<decltype(listed_by(std::declval<S&>()))>::Type;

// False if the compiler can tell that components() omits a member.
template <class S>
consteval bool lists_all() {
  if constexpr (std::is_aggregate_v<S> && requires { typename ProbeOf<S>; }) {
    return !takes<S, ProbeOf<S>>();
  } else {
    return true;
  }
}

}  // namespace component_census

// Notes the components that this thread constructs while the object lives.
class ComponentCensus {
 public:
  ComponentCensus() : outer_(std::exchange(t_component_census, &made_)) {}
  ~ComponentCensus() { t_component_census = outer_; }
  ComponentCensus(const ComponentCensus&) = delete;
  ComponentCensus& operator=(const ComponentCensus&) = delete;

  // The mistake, for a person, if one of them lies in `state` but in no listed component.
  template <class S>
  [[nodiscard]] std::string omission_in([[maybe_unused]] S& state) const {
    if constexpr (requires { typename component_census::ProbeOf<S>; }) {
      const auto is_omitted = [&state](const Component* made) {
        return holds(state, made) && !lists(state, made);
      };
      if (std::ranges::any_of(made_, is_omitted))
        return "a member of the state is a synod::Component, but components() does not list it";
    }
    return {};
  }

 private:
  template <class S>
  [[nodiscard]] static bool lists(S& state, const Component* made) {
    const auto is_listed = [&](const auto&... each) { return (holds(each, made) || ...); };
    return std::apply(is_listed, component_census::listed_by(state));
  }
  template <class Whole>
  [[nodiscard]] static bool holds(const Whole& whole, const Component* part) {
    return reinterpret_cast<std::uintptr_t>(part) - reinterpret_cast<std::uintptr_t>(&whole) <
           sizeof(Whole);
  }

  std::vector<const Component*> made_;
  std::vector<const Component*>* outer_;
};

}  // namespace synod
