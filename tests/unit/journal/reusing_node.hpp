// A node of a cluster at format 8, whose journal pads its batches and reuses its segments.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "journal/scan.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {

class ReusingNode : public JournalOnDisk {
 public:
  static constexpr std::uint64_t kSector = 512;

  explicit ReusingNode(std::uint64_t seed = 1, std::uint64_t segment_bytes = 8192)
      : JournalOnDisk(seed) {
    options.segment_bytes = segment_bytes;
    EXPECT_TRUE(open_and_load().ok());
    journal->allow_format(8);
    append({IdentityRecord{kMemory}, founding()});
  }

  static Record founding() {
    GenesisMap map;
    map.members.push_back({Member{.id = kNode, .address = "here"}, kMemory});
    return GenesisRecord{map};
  }

  void append(const std::vector<Record>& batch) {
    EXPECT_EQ(write(batch_of(batch)), absl::OkStatus());
    records.insert(records.end(), batch.begin(), batch.end());
  }
  void append_entries(int count, std::size_t bytes) {
    for (int i = 0; i < count; ++i) append({accepted(++round, bytes)});
  }
  void take_snapshot() {
    records = {IdentityRecord{kMemory}, founding()};
    EXPECT_EQ(write(checkpoint_of(round, records)), absl::OkStatus());
    EXPECT_EQ(save(snapshot(round, 10)), absl::OkStatus());
  }
  // Afterwards the last segment holds one small batch, and then stale sectors of both kinds.
  void reach_a_reused_segment() {
    append_entries(15, 1200);
    take_snapshot();
    take_snapshot();
    EXPECT_TRUE(journal_format::is_temporary(spares().at(0)));
    const Bytes& content = *disk.content(last_segment());
    EXPECT_FALSE(journal_format::all_zero(std::span(content).subspan(8 * kSector, kSector)));
  }

  [[nodiscard]] std::vector<std::string> spares() const {
    std::vector<std::string> names = disk.names();
    std::erase_if(names, [](const auto& name) { return !journal_format::is_temporary(name); });
    return names;
  }
  [[nodiscard]] journal_format::Scan scan() const {
    journal_format::Scan scan({kCluster, kNode});
    scan.add_mark(*disk.content("mark"));
    for (const std::string& name : disk.names()) {
      const auto sequence = journal_format::segment_sequence(name);
      if (sequence.has_value()) scan.add_segment(*sequence, *disk.content(name));
    }
    return scan;
  }
  [[nodiscard]] journal_format::ScannedBatch last_batch() const { return scan().last_batch(); }
  [[nodiscard]] std::string last_segment() const {
    return journal_format::segment_name(last_batch().header.segment);
  }

  std::uint64_t round = 0;
  std::vector<Record> records;  // What a start must find.
};

}  // namespace synod::testing
