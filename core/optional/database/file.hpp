// File: file.hpp
//
// The files that the libraries for databases handle themselves. Errors throw Failure.
#pragma once

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <future>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "base/dangling_link.hpp"
#include "base/private_files.hpp"
#include "database/failure.hpp"

namespace synod::database {

[[noreturn]] inline void fail_on_file(const char* verb, const std::string& path,
                                      int error = errno) {
  const std::string text =
      std::string("cannot ") + verb + " " + path + ": " + std::generic_category().message(error);
  const bool passes =
      error == ENOSPC || error == EDQUOT || error == EMFILE || error == ENFILE || error == ENOMEM;
  if (error == EIO && std::string_view(verb) == "read") throw Failure(absl::DataLossError(text));
  throw Failure(passes ? absl::ResourceExhaustedError(text) : absl::InternalError(text));
}

// An open file or directory.
class File {
 public:
  File(std::string path, int flags)
      : path_(std::move(path)),
        descriptor_(::open(path_.c_str(), flags | O_CLOEXEC,
                           (flags & O_CREAT) != 0 ? file_mode_for(path_) : 0)) {
    if (descriptor_ < 0) fail_on_file("open", path_);
  }
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() {
    // A child that the program has forked would keep the lock.
    if (locked_by_ == ::getpid()) ::flock(descriptor_, LOCK_UN);
    ::close(descriptor_);
  }

  // Holds until the file is closed, also against this process. `owner` is what the lock protects.
  void lock(const std::string& owner) {
    locked_by_ = ::getpid();
    if (::flock(descriptor_, LOCK_EX | LOCK_NB) == 0) return;
    if (errno != EWOULDBLOCK) fail_on_file("lock", path_);
    refuse_call(owner + " is open in another node: stop that node, or give each its own path");
  }

  void write(std::uint64_t offset, std::span<const std::byte> bytes) const {
    while (!bytes.empty()) {
      const ssize_t count = ::pwrite(descriptor_, bytes.data(), bytes.size(), off_t(offset));
      if (count < 0 && errno == EINTR) continue;
      if (count < 0) fail_on_file("write", path_);
      bytes = bytes.subspan(count);
      offset += count;
    }
  }

  // Fills `bytes`, unless the file ends. Returns how many it read.
  [[nodiscard]] std::size_t read(std::uint64_t offset, std::span<std::byte> bytes) const {
    std::size_t done = 0;
    while (done < bytes.size()) {
      const ssize_t count =
          ::pread(descriptor_, &bytes[done], bytes.size() - done, off_t(offset + done));
      if (count == 0) break;
      if (count < 0 && errno != EINTR) fail_on_file("read", path_);
      if (count > 0) done += count;
    }
    return done;
  }

  void truncate() const {
    if (::ftruncate(descriptor_, 0) != 0) fail_on_file("truncate", path_);
  }

  // Lets the disk work meanwhile, so that sync() has little left to do. That reports the errors.
  void start_sync() const { ::sync_file_range(descriptor_, 0, 0, SYNC_FILE_RANGE_WRITE); }

  // Its error never passes, because the kernel may have dropped the data.
  void sync() const {
    if (::fsync(descriptor_) == 0) return;
    const std::string reason = std::generic_category().message(errno);
    throw Failure(absl::DataLossError("cannot sync " + path_ + ": " + reason));
  }

 private:
  std::string path_;
  int descriptor_;
  pid_t locked_by_ = 0;
};

// Of the process. An unknown limit counts as none.
inline std::uint64_t descriptors_max() {
  return static_cast<std::uint64_t>(::sysconf(_SC_OPEN_MAX));
}

inline bool exists(const std::string& path) {
  if (::access(path.c_str(), F_OK) == 0) return true;
  if (errno != ENOENT) fail_on_file("look for", path);
  return false;
}

inline void create_file(const std::string& path) { const File created(path, O_RDWR | O_CREAT); }

inline void rename_file(const std::string& from, const std::string& to) {
  if (::rename(from.c_str(), to.c_str()) != 0) fail_on_file("rename", from);
}

inline void remove_file(const std::string& path) {
  if (::unlink(path.c_str()) != 0 && errno != ENOENT) fail_on_file("remove", path);
}

inline void make_directories(const std::string& path) {
  std::error_code error;
  create_private_directories(path, error);
  if (!error) return;
  if (const std::string link = explain_dangling_link(path); !link.empty()) refuse_call(link);
  fail_on_file("create", path, error.value());
}

inline std::string parent_of(const std::string& path) {
  return std::filesystem::path(path).parent_path();
}

// An absolute path without links, so that all names of a database have the same lock.
inline std::string resolved(const std::string& path) {
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path));
}

inline std::vector<std::filesystem::path> paths_in(const std::string& directory) {
  std::error_code error;
  const std::filesystem::directory_iterator first(directory, error);
  if (error) fail_on_file("list", directory, error.value());
  return {first, {}};
}

inline void sync_path(const std::string& path) { File(path, O_RDONLY).sync(); }

// Nothing if the system has no thread to give. `work` is then destroyed without a call.
template <class Work>
std::future<void> start_in_background(Work work) {
  try {
    return std::async(std::launch::async, std::move(work));
  } catch (const std::system_error&) {
    return {};
  }
}

// Closing a removed file frees its blocks, which takes long. `closing` ends after all such calls.
template <class Open>
void close_in_background(std::shared_ptr<Open> open, std::future<void>& closing) {
  closing = start_in_background([old = std::move(open), earlier = std::move(closing)]() mutable {
    old.reset();
    earlier = {};
  });
}

// A sync waits for the disk even if the file is clean, and syncs that overlap share that wait.
inline void sync_files_in(const std::string& directory) {
  constexpr std::size_t kFilesPerThreadMin = 32;
  constexpr std::size_t kThreadsMax = 8;
  const std::vector<std::filesystem::path> paths = paths_in(directory);
  const std::size_t threads = std::min(1 + paths.size() / kFilesPerThreadMin, kThreadsMax);
  const auto sync_share = [&](std::size_t first) {
    for (std::size_t each = first; each < paths.size(); each += threads) sync_path(paths[each]);
  };
  std::vector<std::future<void>> others;
  for (std::size_t first = 1; first < threads; ++first) {
    std::future<void> other = start_in_background([&sync_share, first] { sync_share(first); });
    other.valid() ? others.push_back(std::move(other)) : sync_share(first);
  }
  sync_share(0);
  for (std::future<void>& other : others) other.get();
  sync_path(directory);
}

// Makes the name durable, with those of all directories that this user may have created for it.
inline void sync_name(std::string path) {
  while (path != "/") {
    path = parent_of(path);
    if (::access(path.c_str(), R_OK | W_OK) != 0) return;
    sync_path(path);
  }
}

}  // namespace synod::database
