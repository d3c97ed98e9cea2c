// File: tests/docs/my_state.hpp
//
// Stands for the reader's own state, in blocks that need a node but say nothing about its state.
#pragma once

#include <synod/state.hpp>

struct MyEntry {
  int value = 0;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
  }
};

struct MyState {
  using Entry = MyEntry;
  using Outcome = int;
  int value = 0;
  int apply(const synod::ApplyContext&, const MyEntry& entry) { return value = entry.value; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
  }
};
