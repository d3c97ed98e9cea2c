#include "store/streams/group.hpp"

namespace store {

const ConsumerGroup::Consumer* ConsumerGroup::consumer(Text name) const {
  const auto found = consumers_.find(name);
  return found == consumers_.end() ? nullptr : &found->second;
}

const ConsumerGroup::Delivery* ConsumerGroup::delivery(StreamId id) const {
  const auto found = pending_.find(id);
  return found == pending_.end() ? nullptr : &found->second;
}

void ConsumerGroup::see(Text consumer, Time now) {
  auto found = consumers_.find(consumer);
  if (found == consumers_.end()) {
    const SharedName name = std::make_shared<const std::string>(consumer);
    found = consumers_.emplace(*name, Consumer{name}).first;
    name_bytes_ += consumer.size();
  }
  found->second.seen = now;
}

void ConsumerGroup::remove(Text consumer) {
  const auto found = consumers_.find(consumer);
  if (found == consumers_.end()) return;
  for (const StreamId id : found->second.pending) pending_.erase(id);
  name_bytes_ -= consumer.size();
  consumers_.erase(found);
}

void ConsumerGroup::deliver(StreamId id, Text consumer, Time time, std::uint64_t count) {
  Consumer& owner = consumers_.at(consumer);
  Delivery& delivery = pending_[id];
  if (delivery.consumer != nullptr) consumers_.at(*delivery.consumer).pending.erase(id);
  delivery = {owner.name, time, count};
  owner.pending.insert(id);
}

bool ConsumerGroup::acknowledge(StreamId id) {
  const auto found = pending_.find(id);
  if (found == pending_.end()) return false;
  consumers_.at(*found->second.consumer).pending.erase(id);
  pending_.erase(found);
  return true;
}

}  // namespace store
