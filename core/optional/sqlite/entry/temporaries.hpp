// File: temporaries.hpp
//
// The temporary tables, views and triggers of one entry, from format 10 on.
#pragma once

#include <set>
#include <string>
#include <vector>

namespace synod::detail {

class SqlConnection;

// They belong to one node's connection, so none may outlast its entry. Errors throw SqlError.
class SqlTemporaries {
 public:
  // Call it when the connection is configured.
  explicit SqlTemporaries(SqlConnection& writer);

  // Empty, unless the entry has left one that drop() cannot remove, or whose silent end would
  // change what later statements do.
  [[nodiscard]] std::string objection();
  // Requires: there is no objection, and foreign keys are off.
  void drop();

 private:
  struct Object {
    std::string type;
    std::string name;
    bool hides_another;  // The database has an object of that name.
  };

  // Without the indexes, in the order of their creation.
  [[nodiscard]] std::vector<Object> of_entry();

  SqlConnection& writer_;
  std::set<std::string> lasting_ = {"synod_orphans"};  // Also those of the configuration.
};

}  // namespace synod::detail
