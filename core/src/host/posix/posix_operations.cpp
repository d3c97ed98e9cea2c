#include "host/posix/posix_operations.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>

#include "base/dangling_link.hpp"
#include "base/private_files.hpp"
#include "host/posix/holders.hpp"
#include "host/posix/outside_mark.hpp"
#include "host/posix/retried.hpp"
#include "host/posix/sector_size.hpp"
#include "node/shared/descriptors.hpp"

namespace synod::posix {
namespace {

// Open descriptors kept; a journal writes to two or three files at a time.
constexpr std::size_t kOpenMax = 16;
constexpr std::size_t kLargeWriteBytes = 256u << 10;

absl::Status failure(const std::string& what, int code) {
  const std::string text = what + ": " + std::generic_category().message(code);
  // Nothing was written, and a later attempt may succeed.
  if (code == ENOSPC || code == EDQUOT) return absl::ResourceExhaustedError(text);
  if (code == EMFILE || code == ENFILE) return lack_of_descriptors(text);
  if (code == ENOENT) return absl::NotFoundError(text);
  if (code == EEXIST) return absl::AlreadyExistsError(text);
  return absl::UnknownError(text);
}

absl::Status read_failure(const std::string& path, int code) {
  const absl::Status status = failure("read " + path, code);
  return reports_damage(code) ? unreadable_error(std::string(status.message())) : status;
}

// Asks only for the link count: since Linux 6.13, reading a file's times makes the next sync a
// third slower.
bool is_deleted(int file, int flags = 0) {
  struct statx status = {};
  if (::statx(file, "", AT_EMPTY_PATH | flags, STATX_NLINK, &status) == 0)
    return status.stx_nlink == 0;
  struct stat old_status = {};  // Sandboxes that do not know statx forbid it.
  return ::fstat(file, &old_status) == 0 && old_status.st_nlink == 0;
}

// Opens a file that no other program inherits. It avoids the numbers of the standard streams: if
// the program has closed one of these, what it prints would otherwise end up in the journal.
int open_at(int directory, const char* name, int flags) {
  struct stat parent = {};
  if ((flags & O_CREAT) != 0) (void)::fstat(directory, &parent);
  const mode_t mode = file_mode_in(parent.st_mode);
  const int number = retried([&] { return ::openat(directory, name, flags | O_CLOEXEC, mode); });
  if (number < 0 || number > STDERR_FILENO) return number;
  const int higher = ::fcntl(number, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  const int code = errno;
  ::close(number);
  errno = code;
  return higher;
}

// Sets errno if it fails.
bool write_all(int file, std::uint64_t offset, std::span<const std::byte> bytes) {
  // Linux caches a large write in large pages, which slows every later sync of a part of them.
  constexpr std::size_t kWriteBytesMax = 128u << 10;
  while (!bytes.empty()) {
    const std::size_t size = std::min(bytes.size(), kWriteBytesMax);
    const ssize_t written =
        retried([&] { return ::pwrite(file, bytes.data(), size, static_cast<off_t>(offset)); });
    if (written == 0) errno = EIO;
    if (written <= 0) return false;
    offset += static_cast<std::uint64_t>(written);
    bytes = bytes.subspan(static_cast<std::size_t>(written));
  }
  return true;
}

// Lets the disk work on a write meanwhile, so that the next sync has little left to do. That
// sync reports the errors.
void start_write_back(int file, std::uint64_t offset, std::size_t size) {
  (void)::sync_file_range(file, static_cast<off_t>(offset), static_cast<off_t>(size),
                          SYNC_FILE_RANGE_WRITE);
}

// 1. A process submits a write through io_uring, and is killed. 2. The next one reads the file, and
// writes a batch to the same place. 3. The first write lands. So the writer holds a lock on the
// file, which the kernel keeps until the write has ended.
void await_earlier_writes(int file) {
  if (retried([&] { return ::flock(file, LOCK_EX); }) == 0) ::flock(file, LOCK_UN);
}

// Allocates zeroed space. Writes zeros if the file system lacks fallocate(). Sets errno if it
// fails.
bool reserve(int file, std::uint64_t size) {
  if (size == 0) return true;
  if (retried([&] { return ::fallocate(file, 0, 0, static_cast<off_t>(size)); }) == 0) return true;
  // File systems and sandboxes have many ways to say that they lack the call.
  if (errno != EOPNOTSUPP && errno != ENOSYS && errno != EINVAL && errno != EPERM) return false;
  const Bytes zeros(std::min<std::uint64_t>(size, 1u << 20));
  for (std::uint64_t at = 0; at < size; at += zeros.size()) {
    const std::size_t part = std::min<std::uint64_t>(zeros.size(), size - at);
    if (!write_all(file, at, std::span(zeros).first(part))) return false;
  }
  return true;
}

// File systems whose inode numbers belong to a mount, and not always to the file.
bool numbers_may_change(int file) {
  struct statfs status = {};
  if (retried([&] { return ::fstatfs(file, &status); }) != 0) return true;
  constexpr int kFuseMagic = 0x65735546;  // The headers of Linux have it only since 5.17.
  return status.f_type == kFuseMagic || status.f_type == OVERLAYFS_SUPER_MAGIC;
}

// Before Linux 6.1.149, a sync on btrfs logs the inode without setting its birth time. After a
// power failure, the replay of that log overwrites the birth time with whatever was in its place.
bool may_lose_births(int file) {
  struct statfs status = {};
  return retried([&] { return ::fstatfs(file, &status); }) == 0 &&
         static_cast<std::uint32_t>(status.f_type) == BTRFS_SUPER_MAGIC;
}

}  // namespace

// A direct read passes on what the device has said: a medium error, or a failed check of integrity.
// A file system reports its own bad checksums and structures with the last two.
bool reports_damage(int code) {
  return code == EIO || code == ENODATA || code == EILSEQ || code == EBADMSG || code == EUCLEAN;
}

bool is_impossible_birth(std::int64_t seconds, std::uint32_t nanoseconds, std::int64_t changed) {
  constexpr std::int64_t kYear2020 = 1'577'836'800;  // No journal is older.
  return nanoseconds >= 1'000'000'000 || seconds < kYear2020 || seconds > changed;
}

Descriptor::~Descriptor() {
  if (number_ >= 0) ::close(number_);
}
Descriptor::Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
Descriptor& Descriptor::operator=(Descriptor&& other) noexcept {
  std::swap(number_, other.number_);
  return *this;
}

// A new directory survives a power failure only if its parent is synced.
static absl::Status create_durably(const std::filesystem::path& path) {
  std::error_code error;
  std::vector<std::filesystem::path> parents;  // Of the directories that do not exist yet.
  std::filesystem::path each = std::filesystem::absolute(path, error);
  for (; each.has_relative_path() && !std::filesystem::exists(each, error);) {
    parents.push_back(each = each.parent_path());
  }
  create_private_directories(path, error);
  if (error) {
    const std::string link = explain_dangling_link(path);
    return link.empty() ? failure("create " + path.string(), error.value())
                        : absl::NotFoundError(link);
  }
  for (const std::filesystem::path& parent : parents) {
    // A process may be allowed to create a directory in one that it cannot read.
    const Descriptor opened(::open(parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (opened.is_open() && retried([&] { return ::fsync(opened.number()); }) != 0) {
      return absl::UnknownError(failure("sync " + parent.string(), errno).message());
    }
  }
  return absl::OkStatus();
}

std::string Directory::path_of(const std::string& name) const {
  return path_ + (path_.ends_with('/') ? "" : "/") + name;
}

absl::Status Directory::failure_at(const char* action, const std::string& name) const {
  const int code = errno;
  return failure(std::string(action) + ' ' + path_of(name), code);
}

absl::Status Directory::open() {
  if (directory_.is_open()) return absl::OkStatus();
  directory_ =
      LockDescriptor([this] { return open_at(AT_FDCWD, path_.c_str(), O_RDONLY | O_DIRECTORY); });
  const int code = errno;
  return directory_.is_open() ? absl::OkStatus() : failure("open " + path_, code);
}

absl::Status Directory::sync_names() {
  if (retried([&] { return ::fsync(directory_.number()); }) == 0) return absl::OkStatus();
  // Never report "no space" here: the state of the directory entries is unknown.
  return absl::UnknownError(failure("sync " + path_, errno).message());
}

// The lock of the directory itself holds even if a person deletes the lock file. But over a network
// file system other machines see only the lock of a file.
absl::Status Directory::lock() {
  const auto in_use = [this] {
    return absl::FailedPreconditionError("another process uses the directory " + path_ +
                                         ": stop it, or start this node with its own directory");
  };
  if (absl::Status status = create_durably(path_); !status.ok()) return status;
  if (absl::Status status = open(); !status.ok()) return status;
  const int directory = directory_.number();
  if (retried([&] { return ::flock(directory, LOCK_EX | LOCK_NB); }) != 0 && errno == EWOULDBLOCK) {
    return in_use();
  }
  LockDescriptor file([directory] { return open_at(directory, kLockName, O_RDWR | O_CREAT); });
  if (!file.is_open()) return failure_at("open", kLockName);
  const int number = file.number();
  if (retried([&] { return ::flock(number, LOCK_EX | LOCK_NB); }) != 0) {
    return errno == EWOULDBLOCK ? in_use() : failure("lock " + path_, errno);
  }
  lock_ = std::move(file);
  // Only a journal has a mark. A directory for backups may hold other files of its user.
  if (::faccessat(directory, "mark", F_OK, 0) == 0) make_all_private(path_);
  const std::optional<std::uint32_t> sector = direct_sector_bytes(number);
  sector_bytes_ = sector.value_or(sector_bytes_);
  writes_directly_ = writes_directly_ && sector.has_value();
  return sync_names();
}

absl::StatusOr<FileSystem::OutsideMark> Directory::find_outside_mark() {
  return posix::find_outside_mark(directory_.number(), lock_.number(), path_);
}

// Goes by the descriptor, not by the path: the program may have changed its working directory.
absl::StatusOr<std::vector<std::string>> Directory::list() {
  if (absl::Status status = open(); !status.ok()) return status;
  if (is_deleted(directory_.number())) return failure("list " + path_, ENOENT);
  const int number = open_at(directory_.number(), ".", O_RDONLY | O_DIRECTORY);
  if (number < 0) return failure("list " + path_, errno);
  const auto close = [](DIR* opened) { ::closedir(opened); };
  const std::unique_ptr<DIR, decltype(close)> entries(::fdopendir(number), close);
  if (entries == nullptr) {
    const Descriptor unused(number);
    return failure("list " + path_, errno);
  }
  std::vector<std::string> names;
  for (errno = 0; const dirent* const entry = ::readdir(entries.get()); errno = 0) {
    const std::string name = entry->d_name;
    struct stat status = {};
    const bool is_unclear = entry->d_type == DT_LNK || entry->d_type == DT_UNKNOWN;
    // A file that the disk cannot describe must not count as missing.
    if (is_unclear && ::fstatat(number, name.c_str(), &status, 0) != 0 && errno == EIO)
      return failure_at("examine", name);
    if (name != kLockName && (entry->d_type == DT_REG || S_ISREG(status.st_mode)))
      names.push_back(name);
  }
  if (errno != 0) return failure("list " + path_, errno);
  std::ranges::sort(names);
  return names;
}

// A node holds the lock, and should fail at its start if it cannot write a file that it reads. A
// program without the lock may only inspect, also on a read-only disk.
absl::StatusOr<int> Directory::open_file(const std::string& name, Access access) {
  if (absl::Status status = open(); !status.ok()) return status;
  if (lock_.is_open()) access = Access::kWrite;
  const auto found = files_.find(name);
  if (found != files_.end() && (access == Access::kRead || found->second.access == access)) {
    return found->second.descriptor.number();
  }
  const int flags = access == Access::kRead ? O_RDONLY : O_RDWR;
  const int number = open_at(directory_.number(), name.c_str(), flags);
  if (number < 0) return failure_at("open", name);
  if (lock_.is_open() && name != direct_name_) await_earlier_writes(number);
  if (files_.size() >= kOpenMax) files_.clear();
  files_[name] = {Descriptor(number), access};
  return number;
}

absl::StatusOr<Bytes> Directory::read(const std::string& name, std::uint64_t offset,
                                      std::uint64_t size) {
  absl::StatusOr<int> file = open_file(name, Access::kRead);
  if (!file.ok()) return file.status();
  struct stat status = {};
  if (::fstat(*file, &status) != 0) return failure_at("read", name);
  if (status.st_nlink == 0)
    return absl::DataLossError(path_of(name) + " was deleted while the node ran");
  const auto end = static_cast<std::uint64_t>(status.st_size);
  Bytes content(std::min(size, end - std::min(offset, end)));
  std::size_t at = 0;
  while (at < content.size()) {
    const ssize_t got = retried([&] {
      return ::pread(*file, content.data() + at, content.size() - at,
                     static_cast<off_t>(offset + at));
    });
    if (const int code = errno; got < 0) return read_failure(path_of(name), code);
    if (got == 0) return absl::UnknownError("read " + path_of(name) + ": it became shorter");
    at += static_cast<std::size_t>(got);
  }
  return content;
}

absl::StatusOr<Descriptor> Directory::open_apart(const std::string& name) {
  if (absl::Status status = open(); !status.ok()) return status;
  const int number = open_at(directory_.number(), name.c_str(), O_RDONLY);
  if (number < 0) return failure_at("open", name);
  return Descriptor(number);
}

absl::StatusOr<Bytes> read_uncached(const Descriptor& file, const std::string& path,
                                    std::uint64_t offset, std::uint64_t size) {
  constexpr std::uint64_t kBlock = 4096;  // O_DIRECT reads whole blocks into aligned memory.
  const int number = file.number();
  const off_t length = ::lseek(number, 0, SEEK_END);
  if (length < 0) return failure("read " + path, errno);
  const auto end = static_cast<std::uint64_t>(length);
  size = std::min(size, end - std::min(offset, end));
  if (size == 0) return Bytes();
  const std::uint64_t skipped = offset % kBlock;
  const std::size_t blocks_bytes = (skipped + size + kBlock - 1) / kBlock * kBlock;
  const auto first = static_cast<off_t>(offset - skipped);
  Bytes memory(blocks_bytes + kBlock);
  void* start = memory.data();
  std::size_t room = memory.size();
  auto* const blocks = static_cast<std::byte*>(std::align(kBlock, blocks_bytes, start, room));

  bool is_direct = ::fcntl(number, F_SETFL, O_DIRECT) == 0;
  std::size_t got = 0;
  while (got < skipped + size) {
    const off_t at = first + static_cast<off_t>(got);
    if (!is_direct)
      (void)::posix_fadvise(number, at, static_cast<off_t>(blocks_bytes - got),
                            POSIX_FADV_DONTNEED);
    const ssize_t more =
        retried([&] { return ::pread(number, blocks + got, blocks_bytes - got, at); });
    if (more == 0) break;  // The file has been shrunk.
    if (more > 0) {
      got += static_cast<std::size_t>(more);
    } else if (errno != EINVAL || !std::exchange(is_direct, false) ||
               ::fcntl(number, F_SETFL, 0) != 0) {
      return read_failure(path, errno);
    }
  }
  return Bytes(blocks + std::min<std::uint64_t>(skipped, got),
               blocks + std::min<std::uint64_t>(skipped + size, got));
}

absl::Status Directory::create(const std::string& name, std::uint64_t size) {
  if (absl::Status status = open(); !status.ok()) return status;
  const int number = open_at(directory_.number(), name.c_str(), O_RDWR | O_CREAT | O_EXCL);
  if (number < 0) return failure_at("create", name);
  Descriptor file(number);
  absl::Status status = reserve(number, size) ? absl::OkStatus() : failure_at("reserve", name);
  // Sync the size and the allocation now, so that a later fdatasync writes only data.
  if (status.ok() && retried([&] { return ::fsync(number); }) != 0) {
    status = failure_at("sync", name);
  }
  if (!status.ok()) {
    ::unlinkat(directory_.number(), name.c_str(), 0);
    return status;
  }
  files_[name] = {std::move(file), Access::kWrite};
  return sync_names();
}

absl::Status Directory::write(const std::string& name, std::uint64_t offset,
                              std::span<const std::byte> bytes, bool sync) {
  absl::StatusOr<int> file = open_file(name, Access::kWrite);
  if (!file.ok()) return file.status();
  if (!write_all(*file, offset, bytes)) return failure_at("write", name);
  if (sync) return sync_data(*file, name);
  if (bytes.size() >= kLargeWriteBytes) start_write_back(*file, offset, bytes.size());
  return absl::OkStatus();
}

absl::Status Directory::sync_data(int file, const std::string& name) const {
  // Never retry a failed sync: the kernel marks the pages clean, so a later success proves nothing
  // (H11). An interrupted sync has not failed.
  if (retried([&] { return ::fdatasync(file); }) != 0) return failure_at("sync", name);
  // Data in a deleted file disappears when the process exits.
  if (!is_deleted(file)) return absl::OkStatus();
  return absl::DataLossError(path_of(name) + " was deleted while the node ran");
}

bool Directory::open_directly(const std::string& name) {
  if (name == direct_name_) return true;
  close_direct_file();
  direct_ =
      LockDescriptor([&] { return open_at(directory_.number(), name.c_str(), O_RDWR | O_DIRECT); });
  if (!direct_.is_open()) {
    if (errno == EINVAL) writes_directly_ = false;
    return false;
  }
  direct_name_ = name;
  // For await_earlier_writes().
  is_direct_locked_ = ::flock(direct_.number(), LOCK_SH | LOCK_NB) == 0;
  return true;
}

void Directory::close_direct_file() {
  direct_ = LockDescriptor();
  direct_name_.clear();
}

void Directory::close_file(const std::string& name) {
  files_.erase(name);
  if (name == direct_name_) close_direct_file();
}

absl::Status Directory::write_sectors(const std::string& name, std::uint64_t offset,
                                      std::span<const std::byte> bytes) {
  if (!lock_.is_open() || !writes_directly_ || !open_directly(name))
    return write(name, offset, bytes, true);
  const int code = write_directly(direct_.number(), offset, bytes);
  if (!is_refusal(code)) return end_direct_write(code);
  // All bytes are written again, so this is no second sync of pages that were given up (H11).
  writes_directly_ = false;
  close_direct_file();
  return write(name, offset, bytes, true);
}

std::optional<int> Directory::direct_descriptor(const std::string& name) const {
  if (!direct_.is_open() || name != direct_name_ || !is_direct_locked_) return std::nullopt;
  return direct_.number();
}

absl::Status Directory::end_direct_write(int code) const {
  if (code != 0) return failure("write " + path_of(direct_name_), code);
  if (!is_deleted(direct_.number(), AT_STATX_DONT_SYNC)) return absl::OkStatus();
  return absl::DataLossError(path_of(direct_name_) + " was deleted while the node ran");
}

absl::Status Directory::shrink(const std::string& name, std::uint64_t size) {
  absl::StatusOr<int> file = open_file(name, Access::kWrite);
  if (!file.ok()) return file.status();
  if (retried([&] { return ::ftruncate(*file, static_cast<off_t>(size)); }) == 0) {
    return absl::OkStatus();
  }
  return failure_at("shrink", name);
}

absl::Status Directory::rename(const std::string& from, const std::string& to) {
  if (absl::Status status = open(); !status.ok()) return status;
  close_file(from);
  close_file(to);
  const int here = directory_.number();
  Descriptor replaced(open_at(here, to.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK));
  if (::renameat(here, from.c_str(), here, to.c_str()) != 0)
    return failure_at("rename", from + " to " + to);
  absl::Status status = sync_names();
  // Until the new name is durable, a power failure may bring the replaced file back.
  if (status.ok()) replaced_.free(std::move(replaced));
  return status;
}

absl::Status Directory::remove(const std::string& name) {
  if (absl::Status status = open(); !status.ok()) return status;
  close_file(name);
  if (::unlinkat(directory_.number(), name.c_str(), 0) != 0) return failure_at("remove", name);
  return sync_names();
}

absl::StatusOr<FileIdentity> Directory::identify(const std::string& name) {
  absl::StatusOr<int> file = open_file(name, Access::kRead);
  if (!file.ok()) return file.status();
  struct statx status = {};
  constexpr unsigned kWanted = STATX_INO | STATX_BTIME | STATX_CTIME | STATX_NLINK;
  if (retried([&] { return ::statx(*file, "", AT_EMPTY_PATH, kWanted, &status); }) != 0) {
    // Sandboxes that do not know the call forbid it.
    if (errno == ENOSYS || errno == EPERM) return FileIdentity{};
    return failure_at("identify", name);
  }
  FileIdentity identity{.has_other_name = status.stx_nlink > 1};
  if ((status.stx_mask & STATX_BTIME) == 0) return identity;
  constexpr std::uint64_t kNanoseconds = 1'000'000'000;
  identity.number = numbers_may_change(*file) ? 0 : status.stx_ino;
  identity.born =
      static_cast<std::uint64_t>(status.stx_btime.tv_sec) * kNanoseconds + status.stx_btime.tv_nsec;
  identity.has_lost_birth = is_impossible_birth(status.stx_btime.tv_sec, status.stx_btime.tv_nsec,
                                                status.stx_ctime.tv_sec) &&
                            may_lose_births(*file);
  return identity;
}

bool Directory::is_held_by_others(const std::string& name) {
  if (name == direct_name_) close_direct_file();
  const absl::StatusOr<int> file = open_file(name, Access::kRead);
  return !file.ok() || !is_only_holder(*file, 1);
}

std::optional<std::uint64_t> Directory::space_left() {
  struct statfs status = {};
  if (!open().ok() || ::fstatfs(directory_.number(), &status) != 0) return std::nullopt;
  if (status.f_blocks == 0) return std::nullopt;  // It reports no sizes.
  const auto block = static_cast<std::uint64_t>(status.f_frsize);
  // Root may use reserved blocks too, except up to 16 MiB that ext4 keeps for itself.
  const std::uint64_t all = status.f_bfree * block;
  const std::uint64_t of_root = all - std::min<std::uint64_t>(all, 16u << 20);
  return std::max<std::uint64_t>(status.f_bavail * block, ::geteuid() == 0 ? of_root : 0);
}

}  // namespace synod::posix
