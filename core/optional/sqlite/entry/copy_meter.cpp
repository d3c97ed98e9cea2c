#include "sqlite/entry/copy_meter.hpp"

#include <sqlite3.h>

#include <utility>

namespace synod::detail {
namespace {

thread_local const SqlCopyMeter::Count* innermost_count = nullptr;
sqlite3_mem_methods plain_allocator;

int counted(int bytes) {
  if (innermost_count != nullptr) (*innermost_count)(std::size_t(bytes));
  return bytes;
}

// SQLite takes these settings only before its first use, which may be in a static object.
[[gnu::constructor(101)]] void wrap_sqlite_allocator() {
  if (sqlite3_config(SQLITE_CONFIG_GETMALLOC, &plain_allocator) != SQLITE_OK) return;
  sqlite3_mem_methods methods = plain_allocator;
  methods.xMalloc = [](int bytes) { return plain_allocator.xMalloc(counted(bytes)); };
  methods.xRealloc = [](void* old, int bytes) {
    return plain_allocator.xRealloc(old, counted(bytes));
  };
  sqlite3_config(SQLITE_CONFIG_MALLOC, &methods);
  // Otherwise each temporary table takes twenty pages at once, which looks like a large value.
  sqlite3_config(SQLITE_CONFIG_PAGECACHE, nullptr, 0, 0);
}

}  // namespace

SqlCopyMeter::SqlCopyMeter(Count count)
    : count_(count), outer_(std::exchange(innermost_count, &count_)) {}

SqlCopyMeter::~SqlCopyMeter() { innermost_count = outer_; }

bool SqlCopyMeter::works() {
  bool has_counted = false;
  const auto count = [&](std::size_t /*bytes*/) { has_counted = true; };
  const SqlCopyMeter meter(count);
  sqlite3_free(sqlite3_malloc(1));
  return has_counted;
}

}  // namespace synod::detail
