#include "store/keys/keyspace.hpp"

#include <stdexcept>
#include <tuple>

#include "store/keys/value_digest.hpp"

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
  const auto found = records().find(key);
  return found == records().end() ? nullptr : &*found;
}

KeyTotals Keyspace::totals() const {
  const auto& expiries = contents_.expiries;
  return {.keys = static_cast<std::size_t>(records().size()),
          .expiring = static_cast<std::size_t>(expiries.size()),
          .weight = weight(),
          .next_expiry = expiries.empty() ? kNoExpiry : expiries.begin()->first};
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

Digest Keyspace::digest() const {
  Digest all = mixed(contents_.digest, weight(), changes_, forgotten_, swapped_, swapped_earlier_);
  for (const auto& [hash, written] : removals_) all = mixed(all + hash, written);
  return all;
}

void Keyspace::join(Undo& undo) {
  if (std::exchange(undo_, &undo) != nullptr) return;
  contents_.joined_at = changes_;
  const std::tuple marks(changes_, forgotten_, swapped_, swapped_earlier_);
  undo.add(0, [this, marks, removal_count = removals_.size()](Fate fate) {
    undo_ = nullptr;
    if (fate == Fate::kKept) return forget_removals();
    std::tie(changes_, forgotten_, swapped_, swapped_earlier_) = marks;
    removals_.resize(removal_count);
  });
}

void Keyspace::put(Record record, Time expires, Successor successor) {
  record.stamp(expires, ++changes_);
  if (record.large() == nullptr) successor = Successor::kOther;
  auto at = contents_.records->lower_bound(record);
  if (at != contents_.records->end() && !ByHash()(record, *at)) {
    retire(std::exchange(slot_of(*at), std::move(record)), successor);
    return enter(*at);
  }
  at = contents_.records->insert(at, std::move(record));
  enter(*at);
  if (undo_ == nullptr) return;
  undo_->on(Fate::kUndone, at->name().size(),
            [this, key = std::string(at->name())] { take_out(Name(key)); });
}

ValuePtr Keyspace::open(const Record& record) {
  preserve(record);
  const ValuePtr& large = record.large();
  // A snapshot or another key may need the old value.
  if (large.use_count() > 1 + (undo_ != nullptr ? undo_->shares_of(large.get()) : 0)) {
    Record own(record.key(), std::make_shared<Value>(*large), record.value_digest());
    own.stamp(record.expires(), record.written());
    retire(std::exchange(slot_of(record), std::move(own)), Successor::kCopy);
    enter(record);
  }
  return record.unpacked();
}

void Keyspace::erase(Name key) {
  auto removed = contents_.records->extract(key);
  if (removed.empty()) return;
  removals_.emplace_back(key.hash(), std::max(removed.value().written(), swapped_));
  if (undo_ == nullptr) forget_removals();
  retire(std::move(removed.value()), Successor::kOther);
}

void Keyspace::erase_expired(Time now, std::size_t count_max) {
  garbage_.collect();
  for (; count_max > 0 && totals().has_expired(now); --count_max) {
    erase(Name(contents_.expiries.begin()->second));
  }
}

void Keyspace::clear() {
  if (totals().keys <= kRemovalsKept) {  // This keeps WATCH exact.
    while (!records().empty()) erase(records().begin()->key());
    return;
  }
  forgotten_ = changes_;
  const std::size_t bytes = weight();
  // The views keep the old tree, which no longer changes.
  auto finish = [this, old = std::exchange(contents_, {})](Fate fate) mutable {
    if (fate == Fate::kUndone) std::swap(old, contents_);
    garbage_.add(std::move(old.records));
  };
  undo_ != nullptr ? undo_->add(bytes, std::move(finish)) : finish(Fate::kKept);
}

void Keyspace::swap_records(Keyspace& other) {
  const auto swap = [this, &other] { std::swap(contents_, other.contents_); };
  swap();
  if (undo_ != nullptr) undo_->on(Fate::kUndone, 0, swap);
  // Each later write must have a higher number than all records of either side.
  changes_ = other.changes_ = std::max(changes_, other.changes_) + 1;
  for (Keyspace* each : {this, &other})
    each->swapped_earlier_ = std::exchange(each->swapped_, changes_);
}

std::shared_ptr<FrozenKeys> Keyspace::freeze(std::size_t piece_bytes) {
  auto view = std::make_shared<FrozenKeys>(contents_.records, changes_, piece_bytes);
  std::erase_if(contents_.views, [](const auto& each) { return each.expired(); });
  contents_.views.push_back(view);
  return view;
}

void Keyspace::restore(const SavedKey& saved) {
  const bool is_small = saved.form == SavedKey::Form::kSmall;
  if (!is_small && restored_parts_ == nullptr) {
    restored_parts_ = empty_value(saved.type);
    restored_digest_ = digest_of(*restored_parts_);
  }
  if (saved.form == SavedKey::Form::kPart) {
    restored_digest_ += unpack_with_digest(saved.packed, *restored_parts_);
    return;
  }
  const Name key(saved.key);
  if (!records().empty() && !ByHash()(*records().rbegin(), key)) {
    throw std::runtime_error("a key of the snapshot is out of order");
  }
  Record record = is_small ? Record(key, saved.type, saved.packed)
                           : Record(key, std::move(restored_parts_), restored_digest_);
  record.stamp(saved.expires, saved.written);
  enter(*contents_.records->insert(contents_.records->end(), std::move(record)));
}

void Keyspace::enter(const Record& record) {
  contents_.weight += record.weight();
  contents_.digest += record.digest();
  if (record.expires() != kNoExpiry) contents_.expiries.emplace(record.expires(), record.name());
}

void Keyspace::leave(const Record& record) {
  contents_.weight -= record.weight();
  contents_.digest -= record.digest();
  if (record.expires() != kNoExpiry) contents_.expiries.erase({record.expires(), record.name()});
}

void Keyspace::retire(Record record, Successor successor) {
  preserve(record);
  leave(record);
  if (undo_ == nullptr) return discard(std::move(record));
  const bool is_needed = record.written() <= contents_.joined_at;
  const bool is_large = record.large() != nullptr;
  if (successor != Successor::kCopy) {
    // Even if the record is not needed, an earlier one that is may share its large value.
    const bool adds_value = is_large ? successor == Successor::kOther : is_needed;
    undo_->count(is_needed, adds_value ? record.weight() : is_needed * record.name().size());
  }
  if (!is_needed) return discard(std::move(record));
  if (is_large) undo_->share(record.large().get());
  undo_->add_uncounted([this, old = std::move(record)](Fate fate) mutable {
    fate == Fate::kKept ? discard(std::move(old)) : put_back(std::move(old));
  });
}

void Keyspace::discard(Record record) {
  if (record.large().use_count() == 1 && size_of(*record.large()) > kElementsFreedAtOnce) {
    garbage_.add(std::make_shared<Record>(std::move(record)));
  }
}

void Keyspace::preserve(const Record& record) {
  for (const std::weak_ptr<FrozenKeys>& each : contents_.views) {
    if (const auto view = each.lock()) view->preserve(record);
  }
}

void Keyspace::forget_removals() {
  for (; removals_.size() > kRemovalsKept; removals_.pop_front())
    forgotten_ = std::max(forgotten_, removals_.front().second);
}

void Keyspace::take_out(Name key) {
  auto removed = contents_.records->extract(key);
  if (removed.empty()) return;
  leave(removed.value());
  discard(std::move(removed.value()));
}

void Keyspace::put_back(Record record) {
  take_out(record.key());
  enter(*contents_.records->insert(std::move(record)).first);
}

}  // namespace store
