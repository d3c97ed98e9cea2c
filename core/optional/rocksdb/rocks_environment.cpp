#include "rocksdb/rocks_environment.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <mutex>
#include <system_error>
#include <utility>
#include <vector>

#include <rocksdb/file_system.h>

#include "database/file.hpp"

namespace synod::detail {
namespace {

using ::rocksdb::FileOptions;
using ::rocksdb::IODebugContext;
using ::rocksdb::IOOptions;
using ::rocksdb::IOStatus;

IOStatus retryable_if_shortage(IOStatus status) {
  if (is_rocks_shortage(status)) status.SetRetryable(true);
  return status;
}

bool is_removed(const std::string& path) {
  return ::access(path.c_str(), F_OK) != 0 && errno == ENOENT;
}

// RocksDB removes a log at any time, once its commits are in synced tables.
void sync_unless_removed(const std::string& log) {
  try {
    database::sync_path(log);
  } catch (const database::Failure&) {
    if (!is_removed(log)) throw;
  }
}

// The error of a sync stays as it is, because the kernel may have dropped the data.
class RetryableFile final : public ::rocksdb::FSWritableFileOwnerWrapper {
 public:
  using FSWritableFileOwnerWrapper::FSWritableFileOwnerWrapper;

  IOStatus Append(const ::rocksdb::Slice& bytes, const IOOptions& options,
                  IODebugContext* debug) override {
    return retryable_if_shortage(target()->Append(bytes, options, debug));
  }
  IOStatus Append(const ::rocksdb::Slice& bytes, const IOOptions& options,
                  const ::rocksdb::DataVerificationInfo& checksum, IODebugContext* debug) override {
    return retryable_if_shortage(target()->Append(bytes, options, checksum, debug));
  }
};

class OrderedFileSystem final : public ::rocksdb::FileSystemWrapper {
 public:
  OrderedFileSystem(const std::shared_ptr<FileSystem>& target, std::string directory)
      : FileSystemWrapper(target), directory_(std::move(directory)) {}
  [[nodiscard]] const char* Name() const override { return "synod-ordered"; }

  IOStatus NewWritableFile(const std::string& path, const FileOptions& options,
                           std::unique_ptr<::rocksdb::FSWritableFile>* file,
                           IODebugContext* debug) override {
    // A checkpoint copies logs into another directory.
    const bool is_log = path.ends_with(".log") && database::parent_of(path) == directory_;
    IOStatus status = is_log ? sync_logs_before(path) : IOStatus();
    if (status.ok()) status = target()->NewWritableFile(path, options, file, debug);
    // RocksDB lets all read what it creates, and has no option for that but one of the process.
    make_private(database::parent_of(path));
    make_private(path);
    if (status.ok()) *file = std::make_unique<RetryableFile>(std::move(*file));
    // RocksDB's own way to wait for space does not cover a new log.
    if (is_log && status.IsNoSpace()) status = IOStatus::IOError(status.ToString());
    return retryable_if_shortage(std::move(status));
  }
  IOStatus NewRandomAccessFile(const std::string& path, const FileOptions& options,
                               std::unique_ptr<::rocksdb::FSRandomAccessFile>* file,
                               IODebugContext* debug) override {
    return retryable_if_shortage(target()->NewRandomAccessFile(path, options, file, debug));
  }
  IOStatus NewDirectory(const std::string& path, const IOOptions& options,
                        std::unique_ptr<::rocksdb::FSDirectory>* directory,
                        IODebugContext* debug) override {
    return retryable_if_shortage(target()->NewDirectory(path, options, directory, debug));
  }

 private:
  // RocksDB writes to no log while it makes the next. If that fails, it may go on with the old one,
  // so this syncs them all.
  IOStatus sync_logs_before(const std::string& next) {
    const std::lock_guard lock(mutex_);
    try {
      for (const std::string& log : logs_) sync_unless_removed(log);
      std::erase_if(logs_, is_removed);
      if (!logs_.empty()) database::sync_path(directory_);
      logs_.push_back(next);
      return {};
    } catch (const std::exception&) {
      const absl::Status failure = database::current_failure();
      if (absl::IsDataLoss(failure)) return IOStatus::Corruption(std::string(failure.message()));
      return IOStatus::IOError(std::string(failure.message()));
    }
  }

  const std::string directory_;
  std::mutex mutex_;
  std::vector<std::string> logs_;
};

class OrderedEnvironment final : public ::rocksdb::EnvWrapper {
 public:
  OrderedEnvironment(Env* target, const std::string& directory) : EnvWrapper(target) {
    file_system_ = std::make_shared<OrderedFileSystem>(target->GetFileSystem(), directory);
    system_clock_ = target->GetSystemClock();
  }
  [[nodiscard]] const char* Name() const override { return "synod-ordered"; }
};

}  // namespace

bool is_rocks_shortage(const ::rocksdb::Status& status) {
  if (!status.IsIOError()) return false;
  const std::string text = status.ToString();
  return status.IsNoSpace() ||
         std::ranges::any_of(std::array{ENOSPC, EDQUOT, EMFILE, ENFILE}, [&](int error) {
           return text.ends_with(std::generic_category().message(error));
         });
}

std::unique_ptr<::rocksdb::Env> rocks_environment(::rocksdb::Env* target,
                                                  const std::string& directory) {
  return std::make_unique<OrderedEnvironment>(target, directory);
}

}  // namespace synod::detail
