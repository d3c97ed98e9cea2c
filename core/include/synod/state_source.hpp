// File: state_source.hpp
//
// Gives a voter its node's present state, whatever the state's type. A StateVoter uses it by
// itself.
#pragma once

#include <typeinfo>

namespace synod {

// A reference: whatever it was made of must outlive its last use.
class StateSource {
 public:
  // Never has a state.
  StateSource() = default;
  // Always gives `state`, as a test of a voter may want.
  template <class S>
  [[nodiscard]] static StateSource of(const S& state) {
    return {typeid(S), &state, [](const void* at) { return at; }};
  }
  // Not for applications. Gives `holder.state()`, which points to an S or is null.
  template <class S, class Holder>
  [[nodiscard]] static StateSource held_by(const Holder& holder) {
    return {typeid(S), &holder,
            [](const void* at) -> const void* { return static_cast<const Holder*>(at)->state(); }};
  }

  // False if its states have another type.
  template <class S>
  [[nodiscard]] bool fits() const {
    return type_ == nullptr || *type_ == typeid(S);
  }
  // Null if there is none now. Requires: fits<S>().
  template <class S>
  [[nodiscard]] const S* state() const {
    return type_ != nullptr ? static_cast<const S*>(look_(origin_)) : nullptr;
  }

 private:
  using Look = const void* (*)(const void* origin);
  StateSource(const std::type_info& type, const void* origin, Look look)
      : type_(&type), origin_(origin), look_(look) {}

  const std::type_info* type_ = nullptr;
  const void* origin_ = nullptr;
  Look look_ = nullptr;
};

}  // namespace synod
