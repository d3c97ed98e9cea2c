// The records and snapshots of a cluster of three, for the tests of the recoveries.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <synod/record.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::testing {

inline Incarnation incarnation_of(std::uint64_t node) { return Incarnation(node << 40 | 1); }

inline GenesisMap three_founders() {
  GenesisMap genesis;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    genesis.members.push_back({{.id = NodeId(id)}, incarnation_of(id)});
  }
  return genesis;
}

inline Record acceptance(std::uint64_t round, std::uint64_t counter, char letter,
                         Incarnation leader = incarnation_of(1)) {
  Entry entry;
  entry.id = EntryId{{}, round};
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(std::string(1, letter));
  return AcceptedRecord{{RoundNum(round), CoordNum{counter, NodeId(1), leader}, entry}};
}

inline SnapshotPtr snapshot_ending_in(std::span<const std::byte> section, RoundNum round,
                                      std::vector<RoundNum> voided) {
  protocol::SnapshotHead head{
      round, 0, {three_founders(), {}, round, {}, 0}, {}, protocol::Origins(8)};
  head.voided = std::move(voided);
  Bytes bytes = protocol::begin_snapshot(head);
  ByteWriter(bytes).u64(section.size());
  ByteWriter(bytes).raw(section);
  return std::make_shared<const Snapshot>(Snapshot{round, protocol::sealed(std::move(bytes))});
}
inline SnapshotPtr stub_of(std::uint64_t round, std::vector<RoundNum> voided = {}) {
  return snapshot_ending_in(protocol::kEndOfStub, RoundNum(round), std::move(voided));
}
inline SnapshotPtr whole_snapshot_of(std::uint64_t round) {
  return snapshot_ending_in(Bytes(20), RoundNum(round), {});
}

// One letter for each committed entry, and a dot for an empty one.
inline std::string letters_in(const std::vector<Record>& records) {
  std::string letters;
  for (const Record& record : records) {
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    if (committed == nullptr) continue;
    const Entry& entry = committed->placed.entry;
    letters += entry.kind == EntryKind::kState ? entry.payload.text() : ".";
  }
  return letters;
}

}  // namespace synod::testing
