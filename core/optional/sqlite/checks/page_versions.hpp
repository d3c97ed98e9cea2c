// File: page_versions.hpp
//
// Finds a lost write, which leaves an older page with a valid checksum (ADR 79).
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/bytes.hpp>

#include "database/damage.hpp"
#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/version_file.hpp"

namespace synod::detail {

// A write-ahead log, as a connection has found it.
struct LogState {
  std::uint64_t salts = 0;              // The two of its header; zero if there is no log.
  std::optional<std::uint32_t> frames;  // Up to its last commit, if SQLite's index tells.
};

// The last commit of a database that has just been opened.
struct OpenedCommit {
  LogState log;
  std::uint64_t round = 0;
};

// Reads a page from the database's file, even if the log has a newer one. Empty unless it is
// intact.
using ReadPage = absl::FunctionRef<Bytes(std::uint32_t number)>;

// The round in Synod's row 0, which rises with the commits of every release.
[[nodiscard]] std::uint64_t round_in_head_row(std::span<const std::byte> value);

// Knows which version each page of a file must have, and each frame of its log. All connections to
// the file share it. Those of the pages are in a VersionFile, and those of the frames in memory.
//
// Invariant, also after a power failure: a page that is not in the log has its recorded version, or
// none is recorded. So the versions are synced before the log ends, as the pages themselves are.
// And before the file gets a page of the log, the header says how far that log must reach.
//
// Errors throw database::Failure. Any thread may call it, once the database has been opened.
class PageVersions {
 public:
  // --- Opening, in this order.
  // Checks pages against `found` from now on, unless a program that does not keep the versions has
  // changed the database. Notes it as damage if the file or the log is older than `found` says.
  void adopt(std::unique_ptr<VersionFile> found, const std::string& path,
             absl::FunctionRef<OpenedCommit()> last_commit, ReadPage read_page,
             database::Damage& damage);
  // Learns the frames of the log that an earlier process has left.
  void load_log(const std::string& path, const LogState& log, std::size_t page_bytes,
                database::Damage& damage);
  // Notes it as damage if that log does not belong to the file.
  void compare_log_with_file(const std::string& path, ReadPage read_page,
                             database::Damage& damage) const;
  // Whether there are versions to check the pages against.
  [[nodiscard]] bool has_file() const { return file_ != nullptr; }
  // Whether the file has a lower round than the one that it has replaced, and may be another
  // cluster's. Otherwise it is a copy, which a checkpoint may have left between two commits.
  [[nodiscard]] bool may_be_older_copy() const { return may_be_older_copy_; }
  // Records versions from now on, in a new file unless one was adopted.
  void keep(const std::string& path, const OpenedCommit& commit);

  // --- Checks. Frames count from 1.
  // Requires: the page is intact, and is from its own place in the database's file.
  [[nodiscard]] bool is_current(std::span<const std::byte> page) const;
  // Nothing if the frame is not known.
  [[nodiscard]] std::optional<PageVersion> version_in_frame(std::uint32_t frame) const;
  [[nodiscard]] std::uint32_t committed_frames() const;
  [[nodiscard]] std::uint64_t committed_round() const;
  // Whether a checkpoint has yet to replace the page in the file.
  [[nodiscard]] bool awaits_copy(std::uint32_t number) const;
  // Records the version of a page in the file, if it has none.
  void learn(PageVersion version);

  // --- Writes.
  void on_frame(std::uint32_t frame, PageVersion version, bool ends_commit);
  void on_commit(std::uint64_t round);
  void on_roll_back();
  void before_checkpoint();
  // A checkpoint is about to write this page to the file, and has written it.
  void before_copy(std::span<const std::byte> page);
  void on_copy(std::span<const std::byte> page);
  // Leaves less for end_log() to do.
  void sync() const;
  // The file has all commits durably, and the log is about to be removed or to start again.
  void end_log();
  // The header of the log is durable, and so are the frames that the file may have.
  void begin_log(std::uint64_t salts, std::uint32_t copied_frames = 0);

 private:
  struct Frame {
    PageVersion version;  // With the number 0 if another program wrote the frame.
    bool ends_commit = false;
    bool is_copied = false;
  };

  // The last one of each page among the first `count`, by ascending pages.
  [[nodiscard]] std::vector<Frame> last_frames(std::uint32_t count) const;
  // The caller holds the mutex.
  void set_state(VersionHeader header);

  std::unique_ptr<VersionFile> file_;
  bool may_be_older_copy_ = false;
  bool is_kept_ = false;
  VersionIdentities identities_;  // At keep(), because another file may get the name later.
  mutable std::mutex mutex_;
  VersionHeader header_;  // As in the file.
  std::vector<Frame> frames_;
  std::uint32_t committed_frames_ = 0;
  std::uint32_t last_commit_frame_ = 0;  // That commit may still fail.
  std::uint32_t checkpoint_frames_ = 0;  // Committed when the last checkpoint began.
  std::uint64_t round_ = 0;              // Of the last commit.
};

// The causes of damage, for a page that is intact.
[[nodiscard]] std::string outdated_page(const std::string& path, std::uint32_t number);
[[nodiscard]] std::string outdated_frame(const std::string& log_path, std::uint32_t frame);

}  // namespace synod::detail
