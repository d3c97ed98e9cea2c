#include "rocksdb/rocks_options.hpp"

#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/table.h>

namespace synod::detail {
namespace {

using ::rocksdb::IODebugContext;
using ::rocksdb::IOOptions;
using ::rocksdb::IOStatus;

class UnsyncedFile final : public ::rocksdb::FSWritableFileOwnerWrapper {
 public:
  using FSWritableFileOwnerWrapper::FSWritableFileOwnerWrapper;
  IOStatus Sync(const IOOptions& /*options*/, IODebugContext* /*debug*/) override { return {}; }
  IOStatus Fsync(const IOOptions& /*options*/, IODebugContext* /*debug*/) override { return {}; }
};

class UnsyncedDirectory final : public ::rocksdb::FSDirectory {
 public:
  IOStatus Fsync(const IOOptions& /*options*/, IODebugContext* /*debug*/) override { return {}; }
  IOStatus Close(const IOOptions& /*options*/, IODebugContext* /*debug*/) override { return {}; }
};

class UnsyncedFileSystem final : public ::rocksdb::FileSystemWrapper {
 public:
  UnsyncedFileSystem() : FileSystemWrapper(FileSystem::Default()) {}
  [[nodiscard]] const char* Name() const override { return "synod-unsynced"; }

  IOStatus NewWritableFile(const std::string& path, const ::rocksdb::FileOptions& options,
                           std::unique_ptr<::rocksdb::FSWritableFile>* file,
                           IODebugContext* debug) override {
    IOStatus status = target()->NewWritableFile(path, options, file, debug);
    if (status.ok()) *file = std::make_unique<UnsyncedFile>(std::move(*file));
    return status;
  }
  IOStatus NewDirectory(const std::string& /*path*/, const IOOptions& /*options*/,
                        std::unique_ptr<::rocksdb::FSDirectory>* directory,
                        IODebugContext* /*debug*/) override {
    *directory = std::make_unique<UnsyncedDirectory>();
    return {};
  }
};

class SilentLogger final : public ::rocksdb::Logger {
 public:
  using Logger::Logv;
  void Logv(const char* /*format*/, va_list /*arguments*/) override {}
};

void simulate_in(::rocksdb::Options& options) {
  // Never destroyed, like RocksDB's default, because a static object may hold a database.
  static ::rocksdb::Env* const kUnsynced =
      ::rocksdb::NewCompositeEnv(std::make_shared<UnsyncedFileSystem>()).release();
  options.env = kUnsynced;
  options.info_log = std::make_shared<SilentLogger>();
  options.allow_fallocate = false;
  options.disable_auto_compactions = true;
  options.bytes_per_sync = options.wal_bytes_per_sync = 0;
}

}  // namespace

::rocksdb::Options rocks_options_of(const RocksDbOptions& options) {
  ::rocksdb::BlockBasedTableOptions tables;
  tables.block_cache = ::rocksdb::NewLRUCache(options.cache_bytes);
  tables.filter_policy.reset(::rocksdb::NewBloomFilterPolicy(10));
  tables.cache_index_and_filter_blocks = true;
  // In small parts, or a cache that cannot hold them all would read megabytes for one key.
  tables.index_type = ::rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  tables.partition_filters = true;

  ::rocksdb::Options result;
  result.table_factory.reset(::rocksdb::NewBlockBasedTableFactory(tables));
  result.write_buffer_size = options.write_buffer_bytes;
  // The few rows would otherwise keep old logs for long, and open() would read them all.
  result.max_total_wal_size = 4 * options.write_buffer_bytes;
  result.level_compaction_dynamic_level_bytes = true;
  result.bytes_per_sync = result.wal_bytes_per_sync = 1 << 20;
  result.max_open_files = 512;
  result.max_file_opening_threads = 1;
  result.max_manifest_file_size = 16 << 20;
  result.skip_stats_update_on_db_open = true;
  result.stats_dump_period_sec = result.stats_persist_period_sec = 0;
  result.max_log_file_size = 4 << 20;
  result.keep_log_file_num = 4;
  if (options.simulated) simulate_in(result);
  if (options.configure) options.configure(result);
  // After a power cut, recovery stops at the first gap in a log. Only the newest can have one,
  // because rocks_environment() syncs each log before it creates the next.
  result.wal_recovery_mode = ::rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  result.recycle_log_file_num = 0;
  // SyncWAL() covers neither a log that a killed process left, nor a buffer of this one.
  result.avoid_flush_during_recovery = false;
  result.manual_wal_flush = false;
  return result;
}

}  // namespace synod::detail
