// File: posix_file_system.hpp
//
// The real disk: a FileSystem over one directory, with one thread that does everything that blocks.
// Only uncached reads have a second thread, so that no write waits for a bad sector.
#pragma once

#include <memory>
#include <string>

#include <absl/functional/any_invocable.h>

#include <synod/file_system.hpp>
#include <synod/runtime.hpp>

namespace synod {

struct PosixOptions {
  // Calls `ready` once, on the node's thread, when `descriptor` is or has become readable. The
  // descriptor is always the same one, and is closed only after this function is destroyed.
  using Watch = absl::AnyInvocable<void(int descriptor, absl::AnyInvocable<void()> ready)>;

  // The file system takes this path if it works, and otherwise the next slower one.
  WritePath fastest = WritePath::kIoUring;
  // Tells the file system when a descriptor is readable. Without it, there is no io_uring.
  Watch watch = nullptr;
};

// Call it on the node's thread. It calls `post` on its own thread, and `post` must pass the work to
// the node's thread, as Runtime::post does. It takes queued operations in batches.
//
// Errors: ResourceExhausted for no space or no quota, NotFound, AlreadyExists, FailedPrecondition
// if another process holds the directory, Unavailable while its thread cannot start, otherwise
// Unknown; see unreadable_error(). The message has the file's path and errno's text.
//
// It uses io_uring only until it has seen the node run on a second thread. The kernel ends a write
// on the thread that has submitted it, which another handler may block meanwhile.
//
// A file's identity is its inode number and birth time (statx). Without a birth time the identity
// is unknown, because file systems reuse inode numbers. FUSE and overlays may renumber inodes at
// every mount, so there the identity is the birth time alone. On btrfs, an impossible birth time
// counts as lost.
class PosixFileSystem final : public FileSystem {
 public:
  using Post = absl::AnyInvocable<void(absl::AnyInvocable<void()>)>;

  PosixFileSystem(std::string directory, Post post);
  // `runtime` must outlive the file system.
  PosixFileSystem(std::string directory, Runtime& runtime);
  PosixFileSystem(std::string directory, Post post, PosixOptions options);
  // Called on the node's thread. Blocks until the queued operations finish, then releases the lock.
  // Completions that have not run by then never will.
  ~PosixFileSystem() override;
  PosixFileSystem(const PosixFileSystem&) = delete;
  PosixFileSystem& operator=(const PosixFileSystem&) = delete;

  void lock(Done done) override;
  // The mark is a file in /dev/shm. A random number in the file `lock` names it.
  void find_outside_mark(OutsideMarkDone done) override;
  void list(ListDone done) override;
  void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                 ReadDone done) override;
  void create(const std::string& name, std::uint64_t size, Done done) override;
  void write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
             bool sync, Done done) override;
  void shrink(const std::string& name, std::uint64_t size, Done done) override;
  void rename(const std::string& from, const std::string& to, Done done) override;
  void remove(const std::string& name, Done done) override;
  void identify(const std::string& name, IdentifyDone done) override;
  [[nodiscard]] std::optional<std::uint64_t> space_left() override;
  // Uses O_DIRECT. If the file system refuses that, it asks the kernel to drop the cached pages.
  // The destructor does not wait for such a read.
  void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                     ReadDone done) override;
  [[nodiscard]] WriteStatus write_status() const override;
  void write_sectors(const std::string& name, std::uint64_t offset,
                     std::span<const std::byte> bytes, Done done) override;
  // It asks for transparent huge pages, unless the system has them switched off.
  void use_huge_pages(std::span<std::byte> memory) override;
  // It asks the kernel for a lease, which nobody gets for a file that is open elsewhere. On a file
  // system without leases, every file counts as held.
  void is_held_by_others(const std::string& name, HeldDone done) override;

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace synod
