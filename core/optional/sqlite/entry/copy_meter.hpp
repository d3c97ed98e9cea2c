// File: copy_meter.hpp
//
// Counts the large values that a statement makes, because one step of SQLite can copy a value of
// any size. SQLite tells of them only by asking for their memory, so the library wraps SQLite's
// allocator when the program starts.
#pragma once

#include <cstddef>

#include <absl/functional/function_ref.h>

namespace synod::detail {

// While it lives, it sees what SQLite allocates on this thread. It hides an outer one.
class SqlCopyMeter {
 public:
  // It runs inside the allocator, so it must neither throw, nor make SQLite allocate.
  using Count = absl::FunctionRef<void(std::size_t bytes)>;

  // `count` outlives it.
  explicit SqlCopyMeter(Count count);
  SqlCopyMeter(const SqlCopyMeter&) = delete;
  SqlCopyMeter& operator=(const SqlCopyMeter&) = delete;
  ~SqlCopyMeter();

  // False if SQLite was in use before the library was loaded, or has got another allocator.
  [[nodiscard]] static bool works();

 private:
  Count count_;
  const Count* outer_;
};

}  // namespace synod::detail
