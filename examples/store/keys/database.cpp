#include "store/keys/database.hpp"

#include "store/limits.hpp"

namespace store {

std::size_t Database::weight() const {
  std::size_t sum = 0;
  for (const Keyspace& each : all_) sum += each.weight();
  return sum;
}

void Database::swap(std::size_t first, std::size_t second) {
  release();
  writable(first).swap_records(writable(second));
  observer_->on_swapped(first, second);
}

bool Database::is_live(const Record& record) const {
  if (record.is_expired(log_time_)) return false;
  if (record.is_expired(now_)) throw NeedsSweep{};
  return true;
}

const Record* Database::find(Text key) const {
  const Record* record = keys().find(Name(key));
  return record != nullptr && is_live(*record) ? record : nullptr;
}

const Record* Database::find(Text key, Type type) const {
  const Record* record = find(key);
  require(record == nullptr || record->type() == type,
          "WRONGTYPE Operation against a key holding the wrong kind of value");
  return record;
}

std::optional<Text> Database::string(Text key) const {
  const Record* record = find(key, Type::kString);
  return record != nullptr ? std::optional(record->bytes()) : std::nullopt;
}

std::optional<Text> Database::field(const Record* hash, Text name) {
  if (hash == nullptr) return std::nullopt;
  work_.spend(2 * kStep);
  return hash->field(name);
}

const Value& Database::value_of(const Record& record) {
  if (record.large() != nullptr) return *record.large();
  ValuePtr& value = unpacked_[record.written()];
  if (value != nullptr) return *value;
  value = record.unpacked();
  work_.spend(kStep * size_of(*value));
  unpacked_weight_ += weight_of(*value);
  require(unpacked_weight_ <= kReplyBytesMax,
          "ERR the command reads too many keys: do less at a time");
  return *value;
}

Opened Database::open(const Record& record) {
  ValuePtr value = writable(selected_).open(record);
  if (record.large() != nullptr) return {std::move(value), record.expires(), record.value_digest()};
  work_.spend(kStep * size_of(*value));
  return {std::move(value), record.expires()};
}

void Database::put(Text key, const Opened& opened) {
  if (size_of(*opened.value) == 0) return remove(Name(key));
  put(Record(Name(key), opened.value, opened.digest), opened.expires,
      opened.digest.has_value() ? Successor::kSameValue : Successor::kOther);
}

void Database::put(Record record, Time expires, Successor successor) {
  if (expires != kNoExpiry && expires < now_) return remove(record.key());
  observer_->on_changed(selected_, record.name());
  writable(selected_).put(std::move(record), expires, successor);
}

void Database::put_string(Text key, Text value, Time expires) {
  if (value.size() <= kSmallBytesMax) return put(Record(Name(key), Type::kString, value), expires);
  put(key, {std::make_shared<Value>(std::string(value)), expires});
}

void Database::expire(const Record& record, Time expires) {
  if (expires <= now_) return remove(record.key());
  set_expiry(record, expires);
}

void Database::set_expiry(const Record& record, Time expires) {
  put(record.copy_as(record.key()), expires, Successor::kSameValue);
}

bool Database::erase(Text key) {
  const Name name(key);
  const Record* record = keys().find(name);
  const bool existed = record != nullptr && is_live(*record);
  record != nullptr ? remove(name) : observer_->on_changed(selected_, key);
  return existed;
}

void Database::clear() {
  writable(selected_).clear();
  observer_->on_cleared(selected_);
}

void Database::remove(Name key) {
  observer_->on_changed(selected_,
                        key.name());  // First, because the name may be part of the record.
  writable(selected_).erase(key);
}

void Database::begin_undo(std::uint64_t bytes_max) {
  undo_.emplace();
  undo_bytes_max_ = bytes_max;
  paid_steps_ = 0;
}

void Database::pay_for_undo() {
  if (!undo_.has_value()) return;
  work_.spend(2 * kStep * (undo_->steps() - paid_steps_));
  paid_steps_ = undo_->steps();
  if (weight() + undo_->bytes() <= undo_bytes_max_) return;
  throw Error{"OOM the script's writes, and the old values that it keeps, exceed --max-memory",
              true};
}

void Database::end_undo(Fate fate) {
  if (!undo_.has_value()) return;
  release();  // The numbers of the undone writes will be used again.
  undo_->end(fate);
  undo_.reset();
}

Keyspace& Database::writable(std::size_t number) {
  Keyspace& keyspace = (*writable_)[number];
  if (undo_.has_value()) keyspace.join(*undo_);
  return keyspace;
}

}  // namespace store
