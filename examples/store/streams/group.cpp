#include "store/streams/group.hpp"

namespace store {
namespace {

Digest consumer_digest(const ConsumerGroup::Consumer& consumer) {
  return mixed(text_digest(*consumer.name), consumer.seen);
}

Digest delivery_digest(StreamId id, const ConsumerGroup::Delivery& delivery) {
  return mixed(id.time, id.sequence, text_digest(*delivery.consumer), delivery.time,
               delivery.count);
}

}  // namespace

const ConsumerGroup::Consumer* ConsumerGroup::consumer(Text name) const {
  const auto found = consumers_.find(name);
  return found == consumers_.end() ? nullptr : &found->second;
}

const ConsumerGroup::Delivery* ConsumerGroup::delivery(StreamId id) const {
  const auto found = pending_.find(id);
  return found == pending_.end() ? nullptr : &found->second;
}

void ConsumerGroup::note_changes_in(Inverses<ConsumerGroup>* inverses) {
  inverses_ = inverses;
  on_undone([id = last_delivered, count = entries_read](ConsumerGroup& group) {
    group.last_delivered = id;
    group.entries_read = count;
  });
}

void ConsumerGroup::see(Text consumer, Time now) {
  auto found = consumers_.find(consumer);
  if (found == consumers_.end()) {
    const SharedName name = std::make_shared<const std::string>(consumer);
    found = consumers_.emplace(*name, Consumer{name}).first;
    name_bytes_ += consumer.size();
    on_undone([name](ConsumerGroup& group) { group.remove(*name); });
  } else {
    digest_ -= consumer_digest(found->second);
    on_undone([name = found->second.name, seen = found->second.seen](ConsumerGroup& group) {
      group.see(*name, seen);
    });
  }
  found->second.seen = now;
  digest_ += consumer_digest(found->second);
}

void ConsumerGroup::remove(Text consumer) {
  const auto found = consumers_.find(consumer);
  if (found == consumers_.end()) return;
  const Consumer& old = found->second;
  while (!old.pending.empty()) acknowledge(*old.pending.rbegin());
  on_undone([name = old.name, seen = old.seen](ConsumerGroup& group) { group.see(*name, seen); });
  digest_ -= consumer_digest(old);
  name_bytes_ -= consumer.size();
  consumers_.erase(found);
}

void ConsumerGroup::deliver(StreamId id, Text consumer, Time time, std::uint64_t count) {
  Consumer& owner = consumers_.at(consumer);
  acknowledge(id);
  digest_ += delivery_digest(id, pending_[id] = {owner.name, time, count});
  owner.pending.insert(id);
  on_undone([id](ConsumerGroup& group) { group.acknowledge(id); });
}

bool ConsumerGroup::acknowledge(StreamId id) {
  const auto found = pending_.find(id);
  if (found == pending_.end()) return false;
  consumers_.at(*found->second.consumer).pending.erase(id);
  digest_ -= delivery_digest(id, found->second);
  on_undone([id, old = std::move(found->second)](ConsumerGroup& group) {
    group.deliver(id, *old.consumer, old.time, old.count);
  });
  pending_.erase(found);
  return true;
}

}  // namespace store
