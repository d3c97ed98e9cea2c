// Blocking disk operations on one directory.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/file_system.hpp>

#include "host/posix/direct_write.hpp"
#include "host/posix/lock_descriptor.hpp"
#include "host/posix/replaced_files.hpp"

namespace synod::posix {

inline constexpr const char* kLockName = "lock";

// A file descriptor that is closed with its owner.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int number) : number_(number) {}
  ~Descriptor();
  Descriptor(Descriptor&& other) noexcept;
  Descriptor& operator=(Descriptor&& other) noexcept;

  [[nodiscard]] int number() const { return number_; }
  [[nodiscard]] bool is_open() const { return number_ >= 0; }

 private:
  int number_ = -1;
};

// Whether this errno of a read says that the disk has damaged the bytes.
[[nodiscard]] bool reports_damage(int code);

// Reads from the disk, past the page cache if the file system allows it. Safe on any thread.
absl::StatusOr<Bytes> read_uncached(const Descriptor& file, const std::string& path,
                                    std::uint64_t offset, std::uint64_t size);

// Whether a file whose inode last changed in the second `changed` cannot have this birth time.
[[nodiscard]] bool is_impossible_birth(std::int64_t seconds, std::uint32_t nanoseconds,
                                       std::int64_t changed);

// Not thread-safe. Caches open files, and holds the lock until it is destroyed.
class Directory {
 public:
  explicit Directory(std::string path, bool may_write_directly = true)
      : path_(std::move(path)), writes_directly_(may_write_directly) {}

  // For messages. Safe on any thread.
  [[nodiscard]] std::string path_of(const std::string& name) const;

  absl::Status lock();
  absl::StatusOr<FileSystem::OutsideMark> find_outside_mark();
  absl::StatusOr<std::vector<std::string>> list();
  absl::StatusOr<Bytes> read(const std::string& name, std::uint64_t offset, std::uint64_t size);
  // A descriptor for read_uncached() alone.
  absl::StatusOr<Descriptor> open_apart(const std::string& name);
  absl::Status create(const std::string& name, std::uint64_t size);
  absl::Status write(const std::string& name, std::uint64_t offset,
                     std::span<const std::byte> bytes, bool sync);
  absl::Status shrink(const std::string& name, std::uint64_t size);
  absl::Status rename(const std::string& from, const std::string& to);
  absl::Status remove(const std::string& name);
  absl::StatusOr<FileIdentity> identify(const std::string& name);
  bool is_held_by_others(const std::string& name);
  std::optional<std::uint64_t> space_left();

  // Writes with O_DIRECT and RWF_DSYNC. Once that is refused, it is the same as write() with a
  // sync.
  absl::Status write_sectors(const std::string& name, std::uint64_t offset,
                             std::span<const std::byte> bytes);
  // Both are valid after lock().
  [[nodiscard]] bool writes_directly() const { return writes_directly_; }
  [[nodiscard]] std::uint32_t sector_bytes() const { return sector_bytes_; }
  // The next two never block. The descriptor of the last direct write, if that went to `name`.
  [[nodiscard]] std::optional<int> direct_descriptor(const std::string& name) const;
  // The outcome of a write to that descriptor, which has ended with this errno or 0.
  [[nodiscard]] absl::Status end_direct_write(int code) const;

 private:
  enum class Access { kRead, kWrite };
  struct OpenFile {
    Descriptor descriptor;
    Access access = Access::kWrite;
  };

  // Reads errno.
  [[nodiscard]] absl::Status failure_at(const char* action, const std::string& name) const;
  absl::Status sync_names();
  absl::Status open();
  absl::StatusOr<int> open_file(const std::string& name, Access access);
  [[nodiscard]] absl::Status sync_data(int file, const std::string& name) const;
  [[nodiscard]] bool open_directly(const std::string& name);
  void close_direct_file();
  void close_file(const std::string& name);

  const std::string path_;
  LockDescriptor directory_;
  LockDescriptor lock_;
  std::map<std::string, OpenFile> files_;
  ReplacedFiles replaced_;
  bool writes_directly_;
  std::uint32_t sector_bytes_ = 512;
  std::string direct_name_;  // Empty if `direct_` is closed.
  LockDescriptor direct_;
  bool is_direct_locked_ = false;  // Only then may a write to it outlive the process.
};

}  // namespace synod::posix
