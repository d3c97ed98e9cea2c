// The file of a machine's backup, an import or a recovery (docs/formats/groups-backup.md).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/snapshot.hpp>

#include "journal/backup/completeness.hpp"

namespace synod::groups {

enum class BlockKind : std::uint32_t {  // NOLINT(performance-enum-size): it is stored.
  kBackupLabel = 1,
  kImportLabel,
  kSnapshot,
  kRecords,
  kRemoval,  // The group was removed while the backup was made.
  kFlaw,     // Why the group is missing, or may be old.
  kEnd,
  kRecoveryLabel,
};

struct BlockHead {
  BlockKind kind = BlockKind::kEnd;
  GroupId group = {};
  RoundNum round = {};  // In a backup's label: journal_format::completeness_field().
  std::uint64_t size = 0;
};

struct BackupLabel {
  NodeId machine;
  Payload cluster;     // Its name.
  ClusterId identity;  // Of group 0.

  static auto fields(auto& m) { return std::tie(m.machine, m.cluster, m.identity); }
};

// Each checksum continues the one before, so no block can be left out or moved.
class ArchiveEncoder {
 public:
  ArchiveEncoder();

  void add(BlockHead head, std::span<const std::byte> body = {});  // It sets the size.
  // The same in parts.
  void begin(const BlockHead& head);
  void extend(std::span<const std::byte> part);
  void end();
  // The bytes since the last call.
  [[nodiscard]] Payload take();

 private:
  Bytes out_;
  std::uint32_t checksum_ = 0;
};

struct ArchiveBlock : BlockHead {
  std::uint64_t offset = 0;  // Of the body.
  std::uint32_t checksum_before = 0;
  std::uint32_t checksum_after = 0;
};

// What the label of a backup says, from the first bytes of the file.
[[nodiscard]] journal_format::Completeness completeness_in_label(
    std::span<const std::byte> beginning);
// The same from all blocks of a backup. One with a flaw is stale, whatever its label says.
[[nodiscard]] journal_format::Completeness completeness_in_blocks(
    const std::vector<ArchiveBlock>& blocks);

// These block the caller, and their errors do not name the file. DataLoss: it is damaged or cut.

// Whether the file begins as an archive does.
[[nodiscard]] bool is_archive(const std::string& path);
// Checks the whole file with little memory. The result is not empty.
[[nodiscard]] absl::StatusOr<std::vector<ArchiveBlock>> read_archive(const std::string& path);
[[nodiscard]] absl::StatusOr<Bytes> read_block(const std::string& path, const ArchiveBlock& block);
[[nodiscard]] absl::StatusOr<SnapshotPtr> read_snapshot_block(const std::string& path,
                                                              const ArchiveBlock& block);

}  // namespace synod::groups
