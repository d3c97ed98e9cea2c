// A small journal for the tests that damage one.
#pragma once

#include <gtest/gtest.h>

#include <vector>

#include "journal/format.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {

// Three batches in one segment.
inline void write_three(JournalOnDisk& node) {
  ASSERT_TRUE(node.open_and_load().ok());
  ASSERT_TRUE(node.write(batch_of({IdentityRecord{kMemory}, promise(1)})).ok());
  ASSERT_TRUE(node.write(batch_of({promise(2)})).ok());
  ASSERT_TRUE(node.write(batch_of({promise(3)})).ok());
}
inline const std::vector<Record> kThree = {IdentityRecord{kMemory}, promise(1), promise(2),
                                           promise(3)};

// The power fails after so many steps of a start.
inline void crash_while_starting(JournalOnDisk& node, std::size_t steps) {
  node.open();
  node.journal->load_in_parts([](const absl::StatusOr<Loaded>&) {});
  for (std::size_t i = 0; i < steps; ++i) node.loop.step();
  node.crash();
}

// Where each batch of the first segment starts, and the end of the last.
inline std::vector<std::uint64_t> batch_offsets(const SimulatedDisk& disk) {
  const Bytes& content = *disk.content(segment(1));
  std::vector<std::uint64_t> offsets = {journal_format::kSegmentHeaderBytes};
  journal_format::BatchHeader header;
  while (journal_format::get(std::span(content).subspan(offsets.back()), header)) {
    offsets.push_back(offsets.back() + journal_format::aligned(64 + header.body_bytes));
  }
  return offsets;
}

}  // namespace synod::testing
