// All journal files of a directory, read into memory for the commands that check them.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>

#include "journal/copies.hpp"
#include "journal/scan.hpp"

namespace synod::journal_format {

struct Image {
  // Maps the original names of one journal's files to their present names.
  using Places = std::map<std::string, std::string>;

  Places in_place;
  std::map<std::string, Places> copies;   // Those that starts have set aside, by set.
  std::optional<std::string> incomplete;  // The set that the files in place are a part of.
  std::map<std::string, Bytes> content;   // By stored name, as are the identities.
  std::map<std::string, FileIdentity> identity;
  std::vector<Problem> unreadable;  // The content has junk there.

  // The owner that the first sound header names.
  [[nodiscard]] Owner owner() const;
  // Whether many groups share this journal (docs/formats/shared-journal.md). Its records are then
  // not those of a node.
  [[nodiscard]] bool is_shared() const;
  [[nodiscard]] Scan scan(const Places& places, ScanOptions options = {}) const;
  // The segments of the chain, and the mark, that are not the files that they were written to.
  [[nodiscard]] std::vector<CopiedFile> copied(const Places& places, const Scan& scan) const;
  [[nodiscard]] absl::StatusOr<SnapshotPtr> snapshot(const Scan& scan, const std::string& name,
                                                     const std::string& stored) const;
  // The highest round that the journal mentions. It helps to tell the later of two copies.
  [[nodiscard]] static RoundNum last_round(const Scan& scan);
  // Whether `places` has the snapshot that the chain needs.
  [[nodiscard]] bool has_snapshot(const Places& places, const Scan& scan) const;
};

// Which of the sets that starts have set aside go into Image::copies.
enum class ImageOf { kCopiedSets, kDamagedSetsToo };

void read_image(FileSystem& files, absl::AnyInvocable<void(absl::StatusOr<Image>)> done,
                ImageOf sets = ImageOf::kCopiedSets);

}  // namespace synod::journal_format
