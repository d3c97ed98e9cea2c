// Blocking disk operations on one directory.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/file_system.hpp>

#include "host/posix/replaced_files.hpp"

namespace synod::posix {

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

// Reads from the disk, past the page cache if the file system allows it. Safe on any thread.
absl::StatusOr<Bytes> read_uncached(const Descriptor& file, const std::string& path,
                                    std::uint64_t offset, std::uint64_t size);

// Whether a file whose inode last changed in the second `changed` cannot have this birth time.
[[nodiscard]] bool is_impossible_birth(std::int64_t seconds, std::uint32_t nanoseconds,
                                       std::int64_t changed);

// Not thread-safe. Caches open files, and holds the lock until it is destroyed.
class Directory {
 public:
  explicit Directory(std::string path) : path_(std::move(path)) {}
  ~Directory();

  // For messages. Safe on any thread.
  [[nodiscard]] std::string path_of(const std::string& name) const;

  absl::Status lock();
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
  std::optional<std::uint64_t> space_left();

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

  const std::string path_;
  Descriptor directory_;
  Descriptor lock_;
  pid_t locker_ = 0;  // The process that took the lock.
  std::map<std::string, OpenFile> files_;
  ReplacedFiles replaced_;
};

}  // namespace synod::posix
