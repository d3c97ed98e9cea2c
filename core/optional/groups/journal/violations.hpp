// The notes that groups leave when they stop with a violation.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include <synod/file_system.hpp>

namespace synod::groups::shared_format {

// A note is the file `violation-<group>`. It outlives damage to the journal.
class Violations {
 public:
  explicit Violations(FileSystem& files) : files_(files) {}

  void find_in(const std::vector<std::string>& names);
  void keep(std::uint64_t group, const std::string& text);
  // Does nothing if the group has no note.
  void forget(std::uint64_t group);
  // FailedPrecondition if the group has a note.
  [[nodiscard]] absl::Status check(std::uint64_t group) const;
  [[nodiscard]] std::vector<std::uint64_t> groups() const {
    return {groups_.begin(), groups_.end()};
  }

 private:
  FileSystem& files_;
  std::set<std::uint64_t> groups_;
};

}  // namespace synod::groups::shared_format
