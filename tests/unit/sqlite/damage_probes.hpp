// What the tests of damaged files share.
#pragma once

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {

inline constexpr std::size_t kPage = 4096;
inline constexpr std::size_t kFrame = 24 + kPage;

inline absl::Status scrub_all(const DatabaseDriver& own) {
  for (;;) {
    const absl::StatusOr<std::uint64_t> bytes = own->scrub(2 * kPage);
    if (bytes.value_or(0) == 0) return bytes.status();
  }
}

inline absl::Status all_pieces(const DatabaseDriver& own) {
  const auto view = own->view();
  absl::StatusOr<bool> has_more = view.ok() ? absl::StatusOr<bool>(true) : view.status();
  for (Bytes piece; has_more.value_or(false);) has_more = (*view)->next_piece(piece);
  return has_more.status();
}

// While it lives, one of SQLite's system calls is another function.
class ReplacedSystemCall {
 public:
  template <class Function>
  ReplacedSystemCall(const char* name, Function* function) : name_(name) {
    set(reinterpret_cast<sqlite3_syscall_ptr>(function));
  }
  ReplacedSystemCall(const ReplacedSystemCall&) = delete;
  ReplacedSystemCall& operator=(const ReplacedSystemCall&) = delete;
  ~ReplacedSystemCall() { set(nullptr); }

 private:
  void set(sqlite3_syscall_ptr call) const {
    sqlite3_vfs* const system = sqlite3_vfs_find(nullptr);
    system->xSetSystemCall(system, name_, call);
  }

  const char* name_;
};

}  // namespace synod::testing
