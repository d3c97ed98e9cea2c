// Both databases link, and open in a new folder.
#include <cstdlib>
#include <filesystem>
#include <string>

#include <synod/rocksdb.hpp>
#include <synod/sqlite.hpp>

int main() {
  std::string folder = std::filesystem::temp_directory_path() / "synod-consumer-XXXXXX";
  if (mkdtemp(folder.data()) == nullptr) return 1;
  const bool have_opened = synod::sqlite(folder + "/state.db")->open().ok() &&
                           synod::rocksdb(folder + "/state")->open().ok();
  std::filesystem::remove_all(folder);
  return have_opened ? 0 : 1;
}
