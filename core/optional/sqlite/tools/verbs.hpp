// What synod-sqlite does. Each verb throws std::exception, with a text for a person.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/version.hpp>

#include "journal/backup/completeness.hpp"

namespace synod::sqlite_tool {

struct Founding {
  std::string name;             // Of the cluster.
  std::vector<Member> members;  // The first one gets the directory.
  StateVersion state_version = 0;
};

struct Founded {
  ClusterId cluster;
  std::vector<std::string> warnings;
};

// Writes a journal whose snapshot has the content of `file`. `extension` is empty, or a loadable
// extension with the collations and functions that the file's indexes need.
[[nodiscard]] Founded found(const std::string& file, const std::string& directory,
                            const Founding& founding, const std::string& extension);
struct Exported {
  journal_format::Completeness completeness;  // Of the source; unknown for a database.
  std::string warning = {};                   // Empty if there is none.
};
// `source` is a backup, or a node's database. `target` must not exist.
Exported export_plain(const std::string& source, const std::string& target);
// Replaces a stopped node's database by a compact copy with checksums. With `trusts`, it ignores
// the checksums that the database has, and the node's mark of damage.
void rewrite(const std::string& file, bool trusts, const std::string& extension);

}  // namespace synod::sqlite_tool
