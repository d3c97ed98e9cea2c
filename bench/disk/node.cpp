#include <sys/types.h>

#include <atomic>
#include <cstdio>
#include <string_view>
#include <utility>

#include <synod/config.hpp>

#include "disk/bank.hpp"
#include "disk/roles.hpp"

namespace {
std::atomic<std::uint64_t> own_bytes;
std::atomic<std::uint64_t> own_zeros;  // With which the journal prepares its next blocks.
std::atomic<std::uint64_t> own_pages;
constexpr std::uint64_t kPageBytes = 4096;
}  // namespace

// The linker sends Synod's own writes here. Those of the databases' shared libraries pass by.
// NOLINTBEGIN(readability-identifier-naming)
extern "C" ssize_t __real_pwrite(int file, const void* bytes, size_t size, off_t at);
extern "C" ssize_t __wrap_pwrite(int file, const void* bytes, size_t size, off_t at) {
  const std::string_view written(static_cast<const char*>(bytes), size);
  const std::size_t zeros = size - (written.find_last_not_of('\0') + 1);
  own_bytes += size;
  if (zeros >= kPageBytes) own_zeros += zeros;
  own_pages += (at + size + kPageBytes - 1) / kPageBytes - at / kPageBytes;
  return __real_pwrite(file, bytes, size, at);
}
// NOLINTEND(readability-identifier-naming)

namespace synod::bench {

int run_bank_node(std::vector<std::string> arguments) {
  std::string path;
  bool uses_rocksdb = false;
  bool skips = false;
  Settings settings("synod-bench-disk node", "Runs one node.");
  ServerConfig config(settings, {.node = {.cluster = kBankName}});
  settings.add({.flags = "--database", .is_required = true}, text_setting(path));
  settings.add({.flags = "--rocksdb"}, switch_setting(uses_rocksdb));
  settings.add({.flags = "--skip-openings"}, switch_setting(skips));
  if (const std::optional<int> status = config.read(std::move(arguments))) return *status;
  ServeOptions& options = config.options();
  const int status = uses_rocksdb
                         ? serve<Bank<RocksDbTables>>(std::move(options), {}, rocksdb(path),
                                                      synod::arguments(skips))
                         : serve<Bank<SqliteTables>>(std::move(options), {}, sqlite(path),
                                                     synod::arguments(skips));
  std::printf("%lu %lu %lu\n", own_bytes.load(), own_zeros.load(), own_pages * kPageBytes);
  return status;
}

}  // namespace synod::bench
