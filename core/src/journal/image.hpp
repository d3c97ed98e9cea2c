// All journal files of a directory, for the commands that check them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>

#include "journal/copies.hpp"
#include "journal/scan.hpp"

namespace synod::journal_format {

struct Image {
  // Maps the original names of one journal's files to their present names.
  using Places = std::map<std::string, std::string>;

  struct File {
    // Takes the next part of the file, and keeps it only if it is the first.
    void add(Bytes part);

    Bytes content;  // The whole file, or at least its headers.
    std::uint64_t size = 0;
    std::uint32_t body_checksum = 0;  // Of all that follows the first header.
    FileIdentity identity;
  };

  Places in_place;
  std::map<std::string, Places> copies;   // Those that starts have set aside, by set.
  std::optional<std::string> incomplete;  // The set that the files in place are a part of.
  std::map<std::string, File> files;      // By stored name.
  std::vector<Problem> unreadable;        // The content has junk there.
  // Reads a part of a segment whose content is not whole, by its stored name, offset and size.
  std::function<absl::StatusOr<Bytes>(const std::string&, std::uint64_t, std::uint64_t)> read_part;
  // The first error of read_part. From then on, what the functions below return means nothing.
  mutable absl::Status failure;

  // The owner that the first sound header names.
  [[nodiscard]] Owner owner() const;
  // Whether many groups share this journal (docs/formats/shared-journal.md). Its records are then
  // not those of a node.
  [[nodiscard]] bool is_shared() const;
  [[nodiscard]] Scan scan(const Places& places, ScanOptions options = {}) const;
  // As read_sound_batches(), for all segments in `places`. Returns false if `take` has ended it.
  bool read_batches(const Places& places, TakeBatch take) const;
  // The segments of the chain, and the mark, that are not the files that they were written to.
  [[nodiscard]] std::vector<CopiedFile> copied(const Places& places, const Scan& scan) const;
  // Returns the size of the snapshot, or an error of check_snapshot().
  [[nodiscard]] absl::StatusOr<std::uint64_t> verify(const Scan& scan, const std::string& name,
                                                     const std::string& stored) const;
  // Requires: its content is whole.
  [[nodiscard]] absl::StatusOr<SnapshotPtr> snapshot(const Scan& scan, const std::string& name,
                                                     const std::string& stored) const;
  // The highest round that the journal mentions. It helps to tell the later of two copies.
  [[nodiscard]] static RoundNum last_round(const Scan& scan);
  // Whether `places` has the snapshot that the chain needs.
  [[nodiscard]] bool has_snapshot(const Places& places, const Scan& scan) const;

 private:
  // `take` returns the size that the next window needs, as Scan::add_window() does.
  void read_windows(std::uint64_t sequence, const std::string& stored,
                    absl::FunctionRef<std::uint64_t(SegmentWindow&)> take) const;
};

enum class ImageFor : std::uint8_t {
  kCheck,     // It holds no snapshot.
  kRecovery,  // It holds all files, and Image::copies includes the damaged sets.
};

// Starts a read with a completion, and returns what that completion receives.
using AwaitRead =
    std::function<absl::StatusOr<Bytes>(absl::FunctionRef<void(FileSystem::ReadDone)>)>;

// With `await`, an image for a check holds no segment either, and `files` must outlive it.
void read_image(FileSystem& files, absl::AnyInvocable<void(absl::StatusOr<Image>)> done,
                ImageFor use = ImageFor::kCheck, AwaitRead await = nullptr);

}  // namespace synod::journal_format
