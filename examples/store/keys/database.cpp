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
  (*writable_)[first].swap_records((*writable_)[second]);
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

ValuePtr Database::open(const Record& record) {
  ValuePtr value = writable().open(record);
  if (record.large() == nullptr) work_.spend(kStep * size_of(*value));
  return value;
}

void Database::put(Text key, ValuePtr value, Time expires) {
  if (size_of(*value) == 0) return remove(Name(key));
  put(Record(Name(key), std::move(value)), expires);
}

void Database::put(Record record, Time expires) {
  if (expires != kNoExpiry && expires < now_) return remove(record.key());
  observer_->on_changed(selected_, record.name());
  writable().put(std::move(record), expires);
}

void Database::put_string(Text key, Text value, Time expires) {
  if (value.size() <= kSmallBytesMax) return put(Record(Name(key), Type::kString, value), expires);
  put(key, std::make_shared<Value>(std::string(value)), expires);
}

void Database::expire(const Record& record, Time expires) {
  if (expires <= now_) return remove(record.key());
  put(record.copy_as(record.key()), expires);
}

bool Database::erase(Text key) {
  const bool existed = find(key) != nullptr;
  remove(Name(key));
  return existed;
}

void Database::clear() {
  writable().clear();
  observer_->on_cleared(selected_);
}

void Database::remove(Name key) {
  observer_->on_changed(selected_,
                        key.name());  // First, because the name may be part of the record.
  writable().erase(key);
}

}  // namespace store
