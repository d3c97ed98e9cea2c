// The journal's mark outside its volume: a small file in shared memory (ADR 48).
//
// The directory's file `lock` holds a random number, from which the mark has its name. A machine
// that lacks this mark draws another number. So no mark counts once its volume has run elsewhere.
#pragma once

#include <string>

#include <absl/status/statusor.h>

#include <synod/file_system.hpp>

namespace synod::posix {

// Null if the machine has no shared memory for it. Fails only if it can neither find the mark nor
// erase the number. Requires: this process holds `lock_file`, which lies in `directory`.
[[nodiscard]] absl::StatusOr<FileSystem::OutsideMark> find_outside_mark(int directory,
                                                                        int lock_file,
                                                                        const std::string& path);

// Every user can make files in shared memory, so no other file there may be trusted.
[[nodiscard]] bool is_own_plain_file(int descriptor);

}  // namespace synod::posix
