#include "unit/sqlite/file_calls.hpp"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <utility>

namespace synod::testing {
namespace {

thread_local std::function<int(const std::string&)> current_watch;
std::atomic<int> fsyncs;

bool fails(const std::string& call, const std::filesystem::path& path) {
  if (!current_watch) return false;
  auto watch = std::exchange(current_watch, nullptr);  // Its own calls are not watched.
  const std::string name = is_directory(path) ? "directory" : path.filename().string();
  const int error = watch(call + " " + name);
  current_watch = std::move(watch);
  errno = error;
  return error != 0;
}

}  // namespace

int real_rename(const char* from, const char* to) asm("__real_rename");
int real_unlink(const char* path) asm("__real_unlink");
int real_fsync(int descriptor) asm("__real_fsync");
int watched_rename(const char* from, const char* to) asm("__wrap_rename");
int watched_unlink(const char* path) asm("__wrap_unlink");
int watched_fsync(int descriptor) asm("__wrap_fsync");

int watched_rename(const char* from, const char* to) {
  return fails("rename", from) ? -1 : real_rename(from, to);
}

int watched_unlink(const char* path) {
  return std::filesystem::exists(path) && fails("unlink", path) ? -1 : real_unlink(path);
}

int watched_fsync(int descriptor) {
  ++fsyncs;
  const auto path = std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor));
  return fails("fsync", path) ? -1 : real_fsync(descriptor);
}

FileCallWatch::FileCallWatch(std::function<int(const std::string&)> watch) {
  current_watch = std::move(watch);
}

FileCallWatch::~FileCallWatch() { current_watch = nullptr; }

int fsync_count() { return fsyncs; }

DatabaseFolder::DatabaseFolder() {
  std::string name = std::filesystem::temp_directory_path() / "synod-database-XXXXXX";
  if (::mkdtemp(name.data()) == nullptr) std::abort();
  path_ = std::filesystem::canonical(name);
}

DatabaseFolder::~DatabaseFolder() { std::filesystem::remove_all(path_); }

std::unique_ptr<DatabaseFolder> DatabaseFolder::copy() const {
  auto image = std::make_unique<DatabaseFolder>();
  std::filesystem::copy(path_, image->path(), std::filesystem::copy_options::recursive);
  return image;
}

std::vector<std::string> DatabaseFolder::names(const std::string& below) const {
  std::vector<std::string> found;
  for (const auto& entry : std::filesystem::directory_iterator(path_ / below)) {
    found.push_back(entry.path().filename());
  }
  std::ranges::sort(found);
  return found;
}

std::string content_of(const std::filesystem::path& path) {
  std::string content(std::filesystem::file_size(path), ' ');
  std::ifstream(path, std::ios::binary).read(content.data(), std::streamsize(content.size()));
  return content;
}

}  // namespace synod::testing
