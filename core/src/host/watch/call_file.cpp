#include "host/watch/call_file.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <span>
#include <system_error>
#include <utility>

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_cat.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/hash.hpp>
#include <synod/text_file.hpp>

#include "base/per_process.hpp"
#include "host/posix/outside_mark.hpp"
#include "host/posix/posix_operations.hpp"

namespace synod::watch {
namespace {

constexpr std::size_t kSlotsOfStep = 32;     // The file grows by 4 KiB.
constexpr std::size_t kSlotsOfWindow = 512;  // A mapping begins at a multiple of any page size.
constexpr std::size_t kSlotsMax = std::size_t{1} << 21;
constexpr std::size_t kNumberBytesMax = 64;

struct OpenCallFiles {
  std::mutex mutex;  // Also guards the members of all files.
  std::map<std::string, std::weak_ptr<CallFile>> by_shared_path;
};

OpenCallFiles& open_call_files() { return per_process<OpenCallFiles>(::getpid()); }

absl::Status failure_of_call(const char* verb, const std::string& path) {
  const std::string why = std::generic_category().message(errno);
  return absl::UnavailableError(absl::StrCat("cannot ", verb, " ", path, ": ", why));
}

std::uint64_t digest_of_text(const std::string& text) {
  return fingerprint(std::as_bytes(std::span(text)));
}

// A file system uses the number of an inode again, so its time of birth counts too.
absl::StatusOr<std::uint64_t> digest_of_inode(const std::string& path) {
  struct statx found = {};
  if (::statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &found) != 0)
    return failure_of_call("find", path);
  const bool has_birth = (found.stx_mask & STATX_BTIME) != 0;
  const std::string origin =
      has_birth ? absl::StrCat(found.stx_btime.tv_sec, ".", found.stx_btime.tv_nsec)
                : absl::StrCat(found.stx_dev_major, ":", found.stx_dev_minor, path);
  return mix(found.stx_ino) ^ digest_of_text(origin);
}

// Empty if the system hides it.
std::string id_of_boot() {
  std::string id;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> id;
  return id;
}

// Stores the id of this boot as an attribute of the directory. Returns whether the last process may
// have run in this boot too.
bool stamp_with_boot(const std::string& directory, const std::string& boot) {
  constexpr const char* kAttribute = "user.synod.boot";
  std::string last(boot.size(), ' ');
  if (::getxattr(directory.c_str(), kAttribute, last.data(), last.size()) >= 0 && last == boot)
    return true;
  return ::setxattr(directory.c_str(), kAttribute, boot.data(), boot.size(), 0) != 0;
}

// Durably, unless the file exists.
void make_empty_file(const std::string& path) {
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (descriptor < 0) return;
  ::fsync(descriptor);
  ::close(descriptor);
}

}  // namespace

absl::StatusOr<std::string> CallFile::shared_path_of(const std::string& directory) {
  const absl::StatusOr<std::uint64_t> digest = digest_of_inode(directory);
  if (!digest.ok()) return digest.status();
  // The roots of two volumes can have one inode number and one time of birth.
  const std::string number =
      read_text_file(directory + '/' + posix::kLockName, kNumberBytesMax).value_or("");
  return hex_text("/dev/shm/synod-calls-", *digest ^ digest_of_text(number));
}

absl::StatusOr<CallFile::Claim> CallFile::claim(const std::string& directory, std::uint64_t group,
                                                bool follows_crash) {
  const absl::StatusOr<std::string> shared_path = shared_path_of(directory);
  if (!shared_path.ok()) return shared_path.status();
  const std::lock_guard lock(open_call_files().mutex);
  auto& known = open_call_files().by_shared_path;
  std::erase_if(known, [](const auto& each) { return each.second.expired(); });
  std::shared_ptr<CallFile> file = known[*shared_path].lock();
  if (file == nullptr || file->taken_.empty()) {
    auto opened = open(directory, *shared_path, follows_crash);
    if (!opened.ok()) return opened.status();
    known[*shared_path] = file = *std::move(opened);
  }
  if (const auto found = file->taken_.find(group); found != file->taken_.end()) {
    Taken& taken = found->second;
    return Claim{file, taken.slot, std::exchange(taken.age, SlotAge::kOfThisProcess)};
  }
  while (file->free_.empty()) {
    if (absl::Status grown = file->map_more(); !grown.ok()) return grown;
  }
  CallSlot* const slot = std::construct_at(file->free_.back());
  file->free_.pop_back();
  slot->group = group;
  slot->is_taken = 1;
  file->taken_[group] = {slot, SlotAge::kOfThisProcess};
  return Claim{file, slot, SlotAge::kNew};
}

absl::StatusOr<std::shared_ptr<CallFile>> CallFile::open(const std::string& directory,
                                                         const std::string& shared_path,
                                                         bool follows_crash) {
  std::error_code ignored;
  const std::string own_path = std::filesystem::absolute(directory, ignored) / "calls";
  const bool expects_shared_file = stamp_with_boot(directory, id_of_boot()) && follows_crash;
  const bool has_own_file = std::filesystem::exists(own_path, ignored);
  std::array paths = {shared_path, own_path};
  // Beside slots in the directory, a shared file is one that the last process could not use.
  const bool has_own_slots = has_own_file && !std::filesystem::is_empty(own_path, ignored);
  const bool misses_shared_file =
      (expects_shared_file || has_own_file) && !std::filesystem::exists(shared_path, ignored);
  if (has_own_slots || misses_shared_file) std::ranges::reverse(paths);
  absl::Status failure;
  for (const std::string& path : paths) {
    auto file = std::make_shared<CallFile>(path, own_path);
    failure = file->map_more();
    if (!failure.ok()) {
      // Whatever these files hold is out of date once this process applies an entry.
      ::unlink(shared_path.c_str());
      if (has_own_file) ::unlink(own_path.c_str());
      if (has_own_file) make_empty_file(own_path);
      continue;
    }
    file->identity_ = digest_of_inode(path).value_or(0) | 1;
    file->may_have_lost_slots_ = has_own_file && (path == own_path || paths.front() == own_path);
    return file;
  }
  return failure;
}

absl::Status CallFile::map_more() {
  const int flags = O_RDWR | O_CLOEXEC | O_NOFOLLOW | (slots_ == 0 ? O_CREAT : 0);
  const int descriptor = ::open(path_.c_str(), flags, 0600);
  if (descriptor < 0) return failure_of_call("open", path_);
  const absl::Cleanup closing = [descriptor] { ::close(descriptor); };
  struct stat found = {};
  if (::fstat(descriptor, &found) != 0) return failure_of_call("read", path_);
  if (!posix::is_own_plain_file(descriptor))
    return absl::PermissionDeniedError(path_ + " is not a plain file of this process's user");
  std::size_t count = static_cast<std::size_t>(found.st_size) / sizeof(CallSlot);
  if (count <= slots_) count = slots_ + kSlotsOfStep;
  if (count > kSlotsMax) return absl::ResourceExhaustedError(path_ + " is too long");
  // On a full disk, a store into a page that has no block would end the process.
  errno = ::posix_fallocate(descriptor, 0, static_cast<off_t>(count * sizeof(CallSlot)));
  if (errno == 0) return map_slots(descriptor, count);
  absl::Status failure = failure_of_call("extend", path_);
  if (found.st_size == 0) ::unlink(path_.c_str());
  return failure;
}

absl::Status CallFile::map_slots(int descriptor, std::size_t count) {
  for (; slots_ < count; ++slots_) {
    if (slots_ % kSlotsOfWindow == 0) {
      void* const window =
          ::mmap(nullptr, kSlotsOfWindow * sizeof(CallSlot), PROT_READ | PROT_WRITE, MAP_SHARED,
                 descriptor, static_cast<off_t>(slots_ * sizeof(CallSlot)));
      if (window == MAP_FAILED) return failure_of_call("map", path_);
      windows_.push_back(static_cast<CallSlot*>(window));
    }
    CallSlot* const slot = windows_.back() + slots_ % kSlotsOfWindow;
    const Taken taken{slot, SlotAge::kOfEarlierProcess};
    if (slot->is_taken != 1 || !taken_.emplace(slot->group, taken).second) free_.push_back(slot);
  }
  return absl::OkStatus();
}

CallFile::~CallFile() {
  for (CallSlot* const window : windows_) ::munmap(window, kSlotsOfWindow * sizeof(CallSlot));
}

void CallFile::release(std::uint64_t group) {
  const std::lock_guard lock(open_call_files().mutex);
  const auto released = taken_.extract(group);
  if (released.empty()) return;
  released.mapped().slot->is_taken = 0;
  free_.push_back(released.mapped().slot);
  if (!taken_.empty()) return;
  ::unlink(own_path_.c_str());
  ::unlink(path_.c_str());
}

void CallFile::leave_trace() const { make_empty_file(own_path_); }

void CallFile::discard(const std::string& directory, bool follows_crash) {
  const std::string shared_path = shared_path_of(directory).value_or("");
  const std::string own_path = directory + "/calls";
  const std::lock_guard lock(open_call_files().mutex);
  const std::shared_ptr<CallFile> file = open_call_files().by_shared_path[shared_path].lock();
  if (file != nullptr && !file->taken_.empty()) return;
  const bool had_shared_file = ::unlink(shared_path.c_str()) == 0;
  const bool had_own_file = ::unlink(own_path.c_str()) == 0;
  if (follows_crash || had_shared_file || had_own_file) make_empty_file(own_path);
}

void CallFile::release_in(const std::string& directory, std::uint64_t group) {
  const std::string shared_path = shared_path_of(directory).value_or("");
  std::unique_lock lock(open_call_files().mutex);
  const std::shared_ptr<CallFile> file = open_call_files().by_shared_path[shared_path].lock();
  lock.unlock();
  if (file != nullptr) file->release(group);
}

}  // namespace synod::watch
