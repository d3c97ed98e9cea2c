// File: component_set.hpp
//
// The components of one state, as one: routing by tag, saving and loading. Not for applications.
#pragma once

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <synod/component.hpp>
#include <synod/state_machine.hpp>

namespace synod {

class StateClock;  // synod/detail/service/apply_link.hpp

// Refers to the components; their state must outlive it.
class ComponentSet {
 public:
  ComponentSet() = default;
  explicit ComponentSet(std::vector<Component*> components) : components_(std::move(components)) {}
  template <class... Cs>
  explicit ComponentSet(std::tuple<Cs&...> components) {
    static_assert((std::derived_from<Cs, Component> && ...),
                  "synod::State: components() contains something that is not a synod::Component");
    if constexpr ((std::derived_from<Cs, Component> && ...)) {
      static_assert(((count_of<Cs...>(Cs::kTag) == 1 && Cs::kTag != 0) && ...),
                    "synod::State: each component needs a unique kTag other than 0");
      std::apply([this](auto&... each) { components_ = {&each...}; }, components);
    }
  }

  [[nodiscard]] Component* find(ComponentTag tag) const;
  [[nodiscard]] ApplyResult apply(RoundNum round, const Entry& entry);
  // The entry is a step of time that took effect.
  void pass(RoundNum round, const Entry& entry);

  // Each returns the value of the first component that has one.
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const;
  [[nodiscard]] std::optional<std::uint64_t> concurrency() const;
  [[nodiscard]] bool may_change_members() const;
  [[nodiscard]] Duration shortest_timeout() const;

  // The components that were used, by ascending tag. Empty if there is none. The state's clock
  // counts as one.
  [[nodiscard]] Bytes save(const StateClock* clock = nullptr) const;
  // Returns why the bytes do not fit these components; empty if they do.
  [[nodiscard]] std::string load(ByteReader& in, StateClock* clock = nullptr);
  // Whether the bytes begin like a list that names at least one component, and only these.
  [[nodiscard]] bool may_be_listed_in(ByteReader in) const;

 private:
  friend class ImpliedMembership;

  template <class... Cs>
  static consteval int count_of(ComponentTag tag) {
    return (int{Cs::kTag == tag} + ... + 0);
  }

  std::vector<Component*> components_;
};

// The synod::Membership of a state that does not decide on its members itself (ADR 108). Every node
// applies, saves and loads it. Decorations see it only once it is offered, or has been used.
class ImpliedMembership {
 public:
  ImpliedMembership() { clear(); }

  void offer() { is_offered_ = true; }
  // Adds it to the components of a state, unless one of them takes its place.
  [[nodiscard]] ComponentSet added_to(ComponentSet own) const;
  // Invalidates the results of added_to().
  void clear();

  [[nodiscard]] bool is_used() const { return component_->cluster() != nullptr; }
  [[nodiscard]] bool is_shown() const { return is_offered_ || is_used(); }
  // Null for this component while it is not shown.
  [[nodiscard]] const Component* if_shown(const Component* found) const {
    return found != component_.get() || is_shown() ? found : nullptr;
  }

 private:
  std::unique_ptr<Component> component_;
  bool is_offered_ = false;
};

}  // namespace synod
