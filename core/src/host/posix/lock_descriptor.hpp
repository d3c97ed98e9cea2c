// A file descriptor for flock(), whose lock ends with its owner.
#pragma once

#include <memory>

#include <absl/functional/function_ref.h>

namespace synod::posix {

// Such a lock lasts while any copy of its descriptor is open. So a child that the program has
// forked would keep the next node from starting, even after the program's death. Therefore fork()
// closes these descriptors in the child. A child of vfork() or posix_spawn() has its copies until
// it calls exec, so the destructor also unlocks.
class LockDescriptor {
 public:
  LockDescriptor() = default;
  // `open` returns a descriptor with O_CLOEXEC, or sets errno. It may be called again.
  explicit LockDescriptor(absl::FunctionRef<int()> open);

  [[nodiscard]] int number() const { return number_ != nullptr ? *number_ : -1; }
  [[nodiscard]] bool is_open() const { return number() >= 0; }

 private:
  struct Close {
    void operator()(int* number) const;
  };

  std::unique_ptr<int, Close> number_;  // A child finds it at this address.
};

}  // namespace synod::posix
