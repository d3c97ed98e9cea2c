#include "store/keys/keyspace.hpp"

#include <stdexcept>

namespace store {
namespace {

constexpr std::size_t kRemovalsKept = 4096;
constexpr std::size_t kElementsFreedAtOnce = 50'000;

// The tree hands out constant records. Replacing one by a record of the same key keeps the order.
Record& slot_of(const Record& record) { return const_cast<Record&>(record); }

}  // namespace

void KeyTotals::add(const KeyTotals& other) {
  if (other.expiring > 0 && (expiring == 0 || other.next_expiry < next_expiry))
    next_expiry = other.next_expiry;
  keys += other.keys;
  expiring += other.expiring;
  weight += other.weight;
}

const Record* Keyspace::find(Name key) const {
  const auto found = records_->find(key);
  return found == records_->end() ? nullptr : &*found;
}

KeyTotals Keyspace::totals() const {
  return {.keys = static_cast<std::size_t>(records_->size()),
          .expiring = static_cast<std::size_t>(expiries_.size()),
          .weight = weight_,
          .next_expiry = expiries_.empty() ? kNoExpiry : expiries_.begin()->first};
}

bool Keyspace::has_changed(const Watch& watch, Time now) const {
  const Name key(watch.key);
  if (swapped_earlier_ > watch.since) return true;
  if (const Record* record = find(key)) {
    if (swapped_ > watch.since) return watch.existed || !record->is_expired(now);
    return record->written() > watch.since || (watch.existed && record->is_expired(now));
  }
  const auto came_and_went = [&](const auto& removal) {
    return removal.first == key.hash() && removal.second > watch.since;
  };
  return watch.existed || forgotten_ > watch.since || std::ranges::any_of(removals_, came_and_went);
}

void Keyspace::put(Record record, Time expires) {
  record.stamp(expires, ++changes_);
  auto at = records_->lower_bound(record);
  if (at == records_->end() || ByHash()(record, *at)) {
    at = records_->insert(at, std::move(record));
  } else {
    retire(std::exchange(slot_of(*at), std::move(record)));
  }
  enter(*at);
}

ValuePtr Keyspace::open(const Record& record) {
  preserve(record);
  if (record.large().use_count() > 1) {  // A snapshot or another key needs the old value.
    Record own(record.key(), std::make_shared<Value>(*record.large()));
    own.stamp(record.expires(), record.written());
    retire(std::exchange(slot_of(record), std::move(own)));
    enter(record);
  }
  return record.unpacked();
}

void Keyspace::erase(Name key) {
  auto removed = records_->extract(key);
  if (removed.empty()) return;
  removals_.emplace_back(key.hash(), std::max(removed.value().written(), swapped_));
  if (removals_.size() > kRemovalsKept) {
    forgotten_ = std::max(forgotten_, removals_.front().second);
    removals_.pop_front();
  }
  retire(std::move(removed.value()));
}

void Keyspace::erase_expired(Time now, std::size_t count_max) {
  garbage_.collect();
  for (; count_max > 0 && totals().has_expired(now); --count_max) {
    erase(Name(expiries_.begin()->second));
  }
}

void Keyspace::clear() {
  if (totals().keys <= kRemovalsKept) {  // This keeps WATCH exact.
    while (!records_->empty()) erase(records_->begin()->key());
    return;
  }
  views_.clear();  // They keep the old tree, which no longer changes.
  expiries_.clear();
  weight_ = 0;
  forgotten_ = changes_;
  garbage_.add(std::exchange(records_, std::make_shared<Records>()));
}

void Keyspace::swap_records(Keyspace& other) {
  std::swap(records_, other.records_);
  std::swap(expiries_, other.expiries_);
  std::swap(weight_, other.weight_);
  std::swap(views_, other.views_);
  // Each later write must have a higher number than all records of either side.
  changes_ = other.changes_ = std::max(changes_, other.changes_) + 1;
  for (Keyspace* each : {this, &other})
    each->swapped_earlier_ = std::exchange(each->swapped_, changes_);
}

std::shared_ptr<FrozenKeys> Keyspace::freeze(std::size_t piece_bytes) {
  auto view = std::make_shared<FrozenKeys>(records_, changes_, piece_bytes);
  std::erase_if(views_, [](const auto& each) { return each.expired(); });
  views_.push_back(view);
  return view;
}

void Keyspace::restore(const SavedKey& saved) {
  const bool is_small = saved.form == SavedKey::Form::kSmall;
  if (!is_small && restored_parts_ == nullptr) restored_parts_ = empty_value(saved.type);
  if (saved.form == SavedKey::Form::kPart) return unpack(saved.packed, *restored_parts_);
  const Name key(saved.key);
  if (!records_->empty() && !ByHash()(*records_->rbegin(), key)) {
    throw std::runtime_error("a key of the snapshot is out of order");
  }
  Record record =
      is_small ? Record(key, saved.type, saved.packed) : Record(key, std::move(restored_parts_));
  record.stamp(saved.expires, saved.written);
  enter(*records_->insert(records_->end(), std::move(record)));
}

void Keyspace::enter(const Record& record) {
  weight_ += record.weight();
  if (record.expires() != kNoExpiry) expiries_.emplace(record.expires(), record.name());
}

void Keyspace::retire(Record record) {
  preserve(record);
  weight_ -= record.weight();
  if (record.expires() != kNoExpiry) expiries_.erase({record.expires(), record.name()});
  if (record.large().use_count() == 1 && size_of(*record.large()) > kElementsFreedAtOnce) {
    garbage_.add(std::make_shared<Record>(std::move(record)));
  }
}

void Keyspace::preserve(const Record& record) {
  for (const std::weak_ptr<FrozenKeys>& each : views_) {
    if (const auto view = each.lock()) view->preserve(record);
  }
}

}  // namespace store
