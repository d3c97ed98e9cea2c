// File: version_file.hpp
//
// PATH-versions: the checksum with which each page of a database's file was last written
// (docs/formats/database.md).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "database/file.hpp"
#include "sqlite/checks/page_trailer.hpp"

namespace synod::detail {

inline constexpr const char* kVersionsSuffix = "-versions";

// No copy of a file has the same.
struct InodeBirth {
  std::uint64_t inode = 0;
  std::uint64_t nanoseconds = 0;  // Zero if the file system does not keep that time.
  bool operator==(const InodeBirth&) const = default;
};

struct VersionIdentities {
  InodeBirth database = {};
  InodeBirth versions = {};
  bool operator==(const VersionIdentities&) const = default;
};

// Says which state of the database the versions describe.
struct VersionHeader {
  enum class State : std::uint32_t {  // NOLINT(performance-enum-size): it is stored.
    kWhole = 1,                       // The file has all commits, and the last one has `round`.
    kBesideLog = 2,                   // Only the pages that are in the log with `salts` can differ.
  };

  State state = State::kWhole;
  std::uint32_t copied_frames = 0;  // The file may have frames up to this, so the log must too.
  std::uint64_t round = 0;
  std::uint64_t salts = 0;
  VersionIdentities identities = {};
  bool operator==(const VersionHeader&) const = default;
};

// Errors throw database::Failure. Any thread may use it.
class VersionFile {
 public:
  // `database` is the path of the database itself.
  VersionFile(const std::string& database, int flags);
  // Opens it for reading. Null if the database has none.
  [[nodiscard]] static std::unique_ptr<VersionFile> find(const std::string& database);

  // Nothing if the header is missing or damaged.
  [[nodiscard]] std::optional<VersionHeader> header() const;
  void set_header(const VersionHeader& header) const;
  // Those of this file, and of the one that has the database's name now.
  [[nodiscard]] VersionIdentities identities() const;

  // Zero if the page's version is not known.
  [[nodiscard]] std::uint32_t checksum_of(std::uint32_t number) const;
  void set(PageVersion version) const;
  // Forgets the header and all versions, durably.
  void clear() const;
  void sync() const { file_.sync(); }

 private:
  const std::string database_;
  const database::File file_;
  const InodeBirth identity_;
};

}  // namespace synod::detail
