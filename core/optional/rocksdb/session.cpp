#include "rocksdb/session.hpp"

#include <utility>

#include <synod/hash.hpp>

#include "database/failure.hpp"

namespace synod::detail {
namespace {

std::string key_of_row(std::uint64_t key) {
  std::string text(8, '\0');
  for (std::size_t i = 0; i < 8; ++i) text[i] = static_cast<char>(key >> (56 - 8 * i));
  return text;
}

// The first key after all that have the prefix. Empty if there is none.
std::string end_of_prefix(std::string_view prefix) {
  std::string end(prefix.substr(0, prefix.find_last_not_of('\xff') + 1));
  if (!end.empty()) end.back() = static_cast<char>(end.back() + 1);
  return end;
}

std::uint64_t hash_of_slice(const ::rocksdb::Slice& slice) {
  return fingerprint(std::as_bytes(std::span(slice.data(), slice.size())));
}

}  // namespace

RocksSession::RocksSession(std::shared_ptr<RocksInstance> instance, Role role)
    : instance_(std::move(instance)) {
  if (role == Role::kWriter) return;
  snapshot_ = instance_->handle().GetSnapshot();
  if (snapshot_ == nullptr) database::refuse_call("these options of RocksDB allow no snapshots");
}

RocksSession::~RocksSession() {
  if (snapshot_ != nullptr) instance_->handle().ReleaseSnapshot(snapshot_);
}

bool RocksSession::check(const ::rocksdb::Status& status) {
  if (status.ok() || status.IsNotFound()) return status.ok();
  add_trouble(instance_->judge(status));
  throw database::Failure(trouble_);
}

::rocksdb::ReadOptions RocksSession::read_options() const {
  ::rocksdb::ReadOptions options;
  options.snapshot = snapshot_;
  options.total_order_seek = true;
  return options;
}

std::optional<std::string> RocksSession::find(Family* family, std::string_view key) {
  std::string value;
  ::rocksdb::DB& handle = instance_->handle();
  const bool is_found =
      check(batch_ ? batch_->GetFromBatchAndDB(&handle, read_options(), family, key, &value)
                   : handle.Get(read_options(), family, key, &value));
  return is_found ? std::optional(std::move(value)) : std::nullopt;
}

std::unique_ptr<::rocksdb::Iterator> RocksSession::iterate(Family* family,
                                                           const ::rocksdb::ReadOptions& options) {
  ::rocksdb::Iterator* committed = instance_->handle().NewIterator(options, family);
  return std::unique_ptr<::rocksdb::Iterator>(
      batch_ ? batch_->NewIteratorWithBase(family, committed) : committed);
}

std::optional<std::string> RocksSession::get(std::string_view key) {
  return find(instance_->values(), key);
}

void RocksSession::scan(std::string_view first, std::string_view prefix,
                        RocksDbReads::Visit visit) {
  // Without a bound, RocksDB would skip all erased keys behind the prefix to find the next one.
  const std::string end = end_of_prefix(prefix);
  const ::rocksdb::Slice bound(end);
  ::rocksdb::ReadOptions options = read_options();
  if (!end.empty()) options.iterate_upper_bound = &bound;
  const auto writes = [&] { return batch_ ? batch_->GetWriteBatch()->Count() : 0; };

  auto entry = iterate(instance_->values(), options);
  std::string key;  // Copies, because a write moves the batch's bytes.
  std::string value;
  for (entry->Seek(first); entry->Valid() && entry->key().starts_with(prefix);) {
    key = text_of_slice(entry->key());
    value = text_of_slice(entry->value());
    const auto [writes_before, undos_before] = std::pair(writes(), undos_);
    if (!visit(key, value)) return;
    if (undos_ != undos_before) entry = iterate(instance_->values(), options);
    if (undos_ == undos_before && writes() == writes_before) {
      entry->Next();
    } else {
      // Next() sees a new key or not, depending on which others are in this node's batch.
      entry->Seek(key += '\0');
    }
  }
  check(entry->status());
}

std::uint64_t RocksSession::digest() {
  ::rocksdb::ReadOptions options = read_options();
  options.fill_cache = false;
  std::uint64_t digest = 0;
  const auto entry = iterate(instance_->values(), options);
  for (entry->SeekToFirst(); entry->Valid(); entry->Next()) {
    digest = mix(mix(digest ^ hash_of_slice(entry->key())) ^ hash_of_slice(entry->value()));
  }
  check(entry->status());
  return digest;
}

Payload RocksSession::row(std::uint64_t key) {
  return Payload::copy_of(find(instance_->head(), key_of_row(key)).value_or(""));
}

std::vector<HeadRow> RocksSession::rows() {
  std::vector<HeadRow> rows;
  const auto entry = iterate(instance_->head(), read_options());
  for (entry->SeekToFirst(); entry->Valid(); entry->Next()) {
    if (entry->key().size() != 8) check(::rocksdb::Status::Corruption("a key in synod_head"));
    std::uint64_t key = 0;
    for (const char byte : text_of_slice(entry->key())) key = key << 8 | std::uint8_t(byte);
    rows.push_back({key, Payload::copy_of(text_of_slice(entry->value()))});
  }
  check(entry->status());
  return rows;
}

void RocksSession::begin() {
  roll_back();
  trouble_ = absl::OkStatus();
  try {
    instance_->resume();
  } catch (const database::Failure& failure) {
    if (will_pass(failure.status())) throw;
    // clear() needs nothing of a damaged database. No other transaction can commit.
    trouble_ = failure.status();
  }
  batch_.emplace(::rocksdb::BytewiseComparator(), 0, /*overwrite_key=*/true);
}

::rocksdb::WriteBatchWithIndex& RocksSession::batch() {
  if (!batch_) database::refuse_call("a write outside the node's transaction");
  return *batch_;
}

void RocksSession::write_rows(std::span<const HeadRow> rows) {
  for (const HeadRow& row : rows) {
    const std::string key = key_of_row(row.key);
    check(row.value.size() == 0 ? batch().Delete(instance_->head(), key)
                                : batch().Put(instance_->head(), key, row.value.text()));
  }
}

void RocksSession::undo_to_savepoint() {
  ++undos_;
  check(batch().RollbackToSavePoint());
}

void RocksSession::commit() {
  database::require(trouble_);
  instance_->write(batch());
  batch_.reset();
}

void RocksSession::roll_back() { batch_.reset(); }

}  // namespace synod::detail
