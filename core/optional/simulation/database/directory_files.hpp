// A user's database, in a temporary directory of the real file system.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <synod/simulation/detail/state_on_disk.hpp>

namespace synod::simulation {

using DatabaseIn = std::function<std::unique_ptr<Database>(const std::string& directory)>;

// The directory is removed with the result. If the file system fails, the process aborts.
[[nodiscard]] std::unique_ptr<DatabaseFiles> make_directory_files(DatabaseIn database_in);

}  // namespace synod::simulation
