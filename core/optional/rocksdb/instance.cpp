#include "rocksdb/instance.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "database/failure.hpp"
#include "rocksdb/rocks_environment.hpp"

namespace synod::detail {
namespace {

// Old releases give the database as a plain pointer, and new ones as a unique one.
template <class Database, class... Arguments>
::rocksdb::Status open_rocks(std::unique_ptr<Database>& handle, const Arguments&... arguments) {
  if constexpr (requires { Database::Open(arguments..., &handle); }) {
    return Database::Open(arguments..., &handle);
  } else {
    Database* opened = nullptr;
    ::rocksdb::Status status = Database::Open(arguments..., &opened);
    handle.reset(opened);
    return status;
  }
}

std::set<std::string> tables_of(::rocksdb::DB& handle) {
  std::vector<::rocksdb::LiveFileMetaData> tables;
  handle.GetLiveFilesMetaData(&tables);
  std::set<std::string> paths;
  for (const ::rocksdb::LiveFileMetaData& table : tables) paths.insert(table.db_path + table.name);
  return paths;
}

}  // namespace

absl::Status status_of_rocks(const ::rocksdb::Status& status, const std::string& path) {
  if (status.ok()) return absl::OkStatus();
  const std::string text = path + ": " + status.ToString();
  // RocksDB never recovers from these, whatever their cause.
  const bool is_fatal = status.severity() >= ::rocksdb::Status::kFatalError;
  if (!is_fatal && (is_rocks_shortage(status) || status.IsMemoryLimit()))
    return absl::ResourceExhaustedError(text);
  if (status.IsBusy() || status.IsTryAgain() || status.IsTimedOut()) {
    return absl::UnavailableError(text);
  }
  const bool is_unreadable = status.IsIOError() && text.contains("read") &&
                             text.ends_with(std::generic_category().message(EIO));
  return status.IsCorruption() || is_unreadable ? absl::DataLossError(text)
                                                : absl::InternalError(text);
}

RocksInstance::RocksInstance(std::string path, const ::rocksdb::Options& options, bool is_simulated,
                             Mode mode)
    : path_(std::move(path)),
      is_simulated_(is_simulated),
      change_bytes_max_(options.write_buffer_size / 2),
      damage_(path_ + "/DAMAGED") {
  damage_.read_mark();
  if (mode == Mode::kOpen && !database::exists(path_ + "/CURRENT")) {
    damage_.note(path_ + "/CURRENT is gone", database::Damage::Kind::kMayPass);
  }
  database::require(damage_.status());
  ::rocksdb::DBOptions whole(options);
  if (!is_simulated) {
    environment_ = rocks_environment(options.env, path_);
    whole.env = environment_.get();
  }
  whole.create_if_missing = whole.create_missing_column_families = mode == Mode::kCreate;
  ::rocksdb::ColumnFamilyOptions head;
  head.table_factory = options.table_factory;
  head.write_buffer_size = options.write_buffer_size / 4;
  head.disable_auto_compactions = is_simulated;
  const std::vector<::rocksdb::ColumnFamilyDescriptor> families = {
      {::rocksdb::kDefaultColumnFamilyName, options}, {"synod_head", head}};
  require(open_rocks(handle_, whole, path_, families, &families_));
  if (!is_simulated) identity_.emplace(path_ + "/LOCK");
}

RocksInstance::~RocksInstance() {
  for (auto* family : families_) handle_->DestroyColumnFamilyHandle(family).PermitUncheckedError();
  handle_.reset();
  std::error_code ignored;  // The next open() removes what is left.
  if (is_obsolete_) std::filesystem::remove_all(path_, ignored);
}

absl::Status RocksInstance::judge(const ::rocksdb::Status& status) const {
  using enum database::Damage::Kind;
  absl::Status result = status_of_rocks(status, path_);
  // RocksDB opens its tables by name at any time.
  if (status.IsPathNotFound() && handle_ != nullptr) result = absl::DataLossError(result.message());
  if (absl::IsDataLoss(result)) {
    // What keeps it from opening will do so again, unless that was an older release of RocksDB.
    const bool lasts = status.IsCorruption() && handle_ != nullptr;
    damage_.note(std::string(result.message()), lasts ? kLasts : kMayPass);
  }
  return result;
}

void RocksInstance::require(const ::rocksdb::Status& status) const {
  database::require(judge(status));
}

void RocksInstance::remove_when_closed() {
  damage_.retire();
  is_obsolete_ = true;
}

absl::Status RocksInstance::check_files() const {
  if (!identity_) return damage_.status();
  identity_->check(damage_);
  // RocksDB does not miss a table that it has open. It removes one only after it has left the list.
  for (const std::string& path : tables_of(*handle_)) {
    if (::access(path.c_str(), F_OK) == 0 || errno != ENOENT) continue;
    if (tables_of(*handle_).contains(path))
      damage_.note(path + " is gone", database::Damage::Kind::kLasts);
  }
  return damage_.status();
}

std::uint64_t RocksInstance::scrub(std::uint64_t bytes) {
  database::require(check_files());
  if (std::exchange(has_scrubbed_all_, false)) return 0;
  ::rocksdb::ReadOptions options;
  options.total_order_seek = true;
  options.fill_cache = false;
  const std::unique_ptr<::rocksdb::Iterator> each(handle_->NewIterator(options, values()));
  std::uint64_t done = 0;
  for (each->Seek(scrub_from_); each->Valid() && done < bytes; each->Next()) {
    done += each->key().size() + each->value().size();
  }
  require(each->status());
  has_scrubbed_all_ = !each->Valid() && done > 0;
  scrub_from_ = each->Valid() ? each->key().ToString() : "";
  return done;
}

void RocksInstance::write(::rocksdb::WriteBatchWithIndex& batch) {
  if (batch.GetWriteBatch()->Count() == 0) return;
  // First, because a checkpoint may contain the write before this call returns.
  if (!is_simulated_) remember_keys(batch);
  require_write(handle_->Write({}, batch.GetWriteBatch()));
}

void RocksInstance::write_unlogged(::rocksdb::WriteBatch& batch) {
  ::rocksdb::WriteOptions options;
  options.disableWAL = true;
  require_write(handle_->Write(options, &batch));
}

void RocksInstance::require_write(const ::rocksdb::Status& status) {
  has_failed_ = !status.ok();
  require(status);
}

void RocksInstance::resume() {
  if (has_failed_) require(handle_->Resume());
  has_failed_ = false;
}

void RocksInstance::sync() const {
  if (is_simulated_) return;
  // The log would refuse, and RocksDB would take that for an error that never passes.
  if (has_failed_) database::require(absl::UnavailableError(path_ + ": a write has failed"));
  const absl::Status status = status_of_rocks(handle_->SyncWAL(), path_);
  if (!status.ok()) throw database::Failure(absl::DataLossError(status.message()));
}

void RocksInstance::flush() { require(handle_->Flush({}, families_)); }

void RocksInstance::remember_keys(::rocksdb::WriteBatchWithIndex& batch) {
  Change change{handle_->GetLatestSequenceNumber(), {}};
  const std::unique_ptr<::rocksdb::WBWIIterator> entry(batch.NewIterator(values()));
  for (entry->SeekToFirst(); entry->Valid(); entry->Next()) {
    ByteWriter(change.keys).text(text_of_slice(entry->Entry().key));
  }
  change.keys.shrink_to_fit();
  const std::lock_guard lock(mutex_);
  change_bytes_ += sizeof(Change) + changes_.emplace_back(std::move(change)).keys.size();
  while (change_bytes_ > change_bytes_max_) {
    known_from_ = changes_.front().sequence + 1;
    change_bytes_ -= sizeof(Change) + changes_.front().keys.size();
    changes_.pop_front();
  }
}

std::optional<std::vector<std::string>> RocksInstance::keys_since(
    const ::rocksdb::Snapshot& snapshot) const {
  std::vector<std::string> keys;
  std::unique_lock lock(mutex_);
  if (snapshot.GetSequenceNumber() < known_from_) return std::nullopt;
  for (const Change& change : changes_) {
    if (change.sequence < snapshot.GetSequenceNumber()) continue;
    ByteReader reader(change.keys);
    while (reader.left() > 0) keys.emplace_back(reader.text(change.keys.size()));
  }
  lock.unlock();
  std::ranges::sort(keys);
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  return keys;
}

std::string RocksInstance::new_export_path() {
  return path_ + "-export-" + std::to_string(++exports_);
}

}  // namespace synod::detail
