#include "host/posix/outside_mark.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <random>
#include <ranges>
#include <system_error>
#include <utility>
#include <vector>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/hash.hpp>

#include "host/posix/posix_operations.hpp"

namespace synod::posix {
namespace {

using Word = std::atomic<std::uint64_t>;  // All that a mark's file holds.

constexpr const char* kSharedMemory = "/dev/shm";
constexpr const char* kMarkPrefix = "/dev/shm/synod-mark-";
constexpr std::size_t kMarksKept = 1024;  // Each takes a page.

std::string read_short_text(int file) {
  std::array<char, 64> text = {};
  const ssize_t size = ::pread(file, text.data(), text.size(), 0);
  return {text.data(), size > 0 ? static_cast<std::size_t>(size) : 0};
}

bool write_whole_file(int file, const std::string& text) {
  return ::pwrite(file, text.data(), text.size(), 0) == std::ssize(text);
}

// The inode keeps a copy of the directory from sharing the mark.
std::string path_of_mark(int directory, const std::string& number) {
  struct stat found = {};
  (void)::fstat(directory, &found);
  return hex_text(kMarkPrefix, fingerprint(std::as_bytes(std::span(number))) ^ mix(found.st_ino));
}

Descriptor open_mark(const std::string& path, int flags = 0) {
  Descriptor mark(::open(path.c_str(), O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | flags, 0600));
  return mark.is_open() && is_own_plain_file(mark.number()) ? std::move(mark) : Descriptor();
}

// The mapping keeps the file's lock, which shows that the mark is in use.
FileSystem::OutsideMark map_mark(const Descriptor& mark) {
  if (!mark.is_open() || ::flock(mark.number(), LOCK_SH) != 0) return nullptr;
  // A store beyond the file's end would end the process.
  if (read_short_text(mark.number()).size() != sizeof(Word)) return nullptr;
  (void)::futimens(mark.number(), nullptr);
  void* const word =
      ::mmap(nullptr, sizeof(Word), PROT_READ | PROT_WRITE, MAP_SHARED, mark.number(), 0);
  if (word == MAP_FAILED) return nullptr;
  return {static_cast<Word*>(word), [](Word* mapped) { ::munmap(mapped, sizeof(Word)); }};
}

// A mark outlasts a clean stop, so those of deleted directories would fill the shared memory. It
// goes by age, because a look at another node's volume could hang, or keep it from being unmounted.
// To remove one too many is safe: its node then starts unsure.
void remove_oldest_marks() {
  std::vector<std::pair<std::filesystem::file_time_type, std::string>> marks;
  std::error_code error;
  for (std::filesystem::directory_iterator at(kSharedMemory, error), end; !error && at != end;
       at.increment(error)) {
    if (std::error_code gone; at->path().native().starts_with(kMarkPrefix))
      marks.emplace_back(at->last_write_time(gone), at->path());
  }
  std::ranges::sort(marks, std::greater());
  for (const auto& [time, path] : marks | std::views::drop(kMarksKept)) {
    const Descriptor mark = open_mark(path);
    if (mark.is_open() && ::flock(mark.number(), LOCK_EX | LOCK_NB) == 0) ::unlink(path.c_str());
  }
}

FileSystem::OutsideMark make_mark(int directory, int lock_file) {
  // A process with many directories must not look at all marks for each of them.
  static constinit std::atomic<unsigned> marks_made = 0;
  if (std::has_single_bit(++marks_made)) remove_oldest_marks();

  std::random_device entropy;
  const std::string number =
      hex_text("", std::uniform_int_distribution<std::uint64_t>()(entropy)) + '\n';
  if (!write_whole_file(lock_file, number)) return nullptr;
  const std::string name = path_of_mark(directory, number);
  const Descriptor mark = open_mark(name, O_CREAT | O_EXCL);
  if (!mark.is_open()) return nullptr;
  if (write_whole_file(mark.number(), std::string(sizeof(Word), '\0'))) return map_mark(mark);
  ::unlink(name.c_str());
  return nullptr;
}

}  // namespace

absl::StatusOr<FileSystem::OutsideMark> find_outside_mark(int directory, int lock_file,
                                                          const std::string& path) {
  if (const std::string number = read_short_text(lock_file); !number.empty()) {
    if (auto mark = map_mark(open_mark(path_of_mark(directory, number)))) return mark;
    // Another machine may have the mark, and would trust it although it misses this run.
    if (::ftruncate(lock_file, 0) != 0 || ::fsync(lock_file) != 0) {
      return absl::UnknownError("cannot write " + path +
                                "/lock: " + std::generic_category().message(errno));
    }
  }
  return make_mark(directory, lock_file);
}

bool is_own_plain_file(int descriptor) {
  struct stat found = {};
  return ::fstat(descriptor, &found) == 0 && S_ISREG(found.st_mode) &&
         found.st_uid == ::geteuid() && found.st_nlink == 1;
}

}  // namespace synod::posix
