// Finds what a file's schema does, but a cluster will refuse.
#pragma once

#include <string>
#include <vector>

#include "sqlite/tools/copies.hpp"

namespace synod::sqlite_tool {

// Each warning names the tables, views, indexes or triggers, and says what to do. It runs no
// statement that writes, but turns the connection's foreign keys on.
[[nodiscard]] std::vector<std::string> warnings_about_schema(PlainConnection& file);

}  // namespace synod::sqlite_tool
