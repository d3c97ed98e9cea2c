// File: stand_in.hpp
//
// What takes the place of an Entry or an Outcome that a state lacks. The compiler then gives the
// message of check_state(), and none for each use of the type. Not for applications.
#pragma once

namespace synod::stand_in {

struct Anything {
  Anything() = default;
  template <class T>
  Anything(const T& /*value*/) {}  // NOLINT: converts.
  template <class T>
  operator T() const;  // NOLINT: converts.
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
};

template <class S, bool kIsSound>
struct Entry {
  using Type = S::Entry;
};
template <class S>
struct Entry<S, false> {
  using Type = Anything;
};

template <class S, bool kIsSound>
struct Outcome {
  using Type = S::Outcome;
};
template <class S>
struct Outcome<S, false> {
  using Type = Anything;
};

}  // namespace synod::stand_in
