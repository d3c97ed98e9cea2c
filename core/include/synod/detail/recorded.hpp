// File: recorded.hpp
//
// Lists the members of a class inside the replica, except its references. A recording begins with
// their values (ADR 46). Put it last in the class; tests/tidy fails if it omits a member.
#pragma once

#define SYNOD_RECORDED(...)    \
 public:                       \
  template <class Tape>        \
  void record_on(Tape& tape) { \
    tape(__VA_ARGS__);         \
  }                            \
  static_assert(true)
