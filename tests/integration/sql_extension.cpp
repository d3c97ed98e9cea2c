// A loadable extension of SQLite with the collation `backwards`, for sql_test.py.
#include <sqlite3ext.h>

#include <string_view>

namespace {

int compare_backwards(void* /*context*/, int size, const void* text, int other_size,
                      const void* other) {
  return std::string_view(static_cast<const char*>(other), other_size)
      .compare(std::string_view(static_cast<const char*>(text), size));
}

}  // namespace

extern "C" int sqlite3_extension_init(sqlite3* handle, char** /*error*/,
                                      const sqlite3_api_routines* calls) {
  return calls->create_collation(handle, "backwards", SQLITE_UTF8, nullptr, compare_backwards);
}
