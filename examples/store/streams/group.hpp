// A consumer group of a stream: how far it has read, and which consumer has yet to acknowledge
// which entry.
#pragma once

#include <map>
#include <memory>
#include <string>

#include <absl/container/btree_set.h>

#include "store/keys/time.hpp"
#include "store/streams/entries.hpp"

namespace store {

// Of a group or a consumer. A command may compare a name once for each of its many ids.
inline constexpr std::size_t kStreamNameBytesMax = 1024;

class ConsumerGroup {
 public:
  // A copy of the group can share a name, where a pointer to a consumer would be wrong.
  using SharedName = std::shared_ptr<const std::string>;
  struct Consumer {
    SharedName name;
    Time seen = 0;
    absl::btree_set<StreamId> pending = {};
  };
  struct Delivery {
    SharedName consumer;
    Time time = 0;
    std::uint64_t count = 0;
  };
  using Consumers = std::map<Text, Consumer>;
  using Pending = absl::btree_map<StreamId, Delivery>;

  StreamId last_delivered;
  // The number of entries that were ever added, up to `last_delivered`. Deletions can hide it.
  std::optional<std::uint64_t> entries_read;

  [[nodiscard]] const Consumers& consumers() const { return consumers_; }
  [[nodiscard]] const Pending& pending() const { return pending_; }
  // These return null if there is none.
  [[nodiscard]] const Consumer* consumer(Text name) const;
  [[nodiscard]] const Delivery* delivery(StreamId id) const;
  [[nodiscard]] std::size_t weight() const {
    return name_bytes_ + 224 * consumers_.size() + 80 * pending_.size();
  }

  [[nodiscard]] Digest digest() const {
    return mixed(digest_, last_delivered.time, last_delivered.sequence, entries_read.has_value(),
                 entries_read.value_or(0));
  }

  // Until the next call, all changes add to `inverses`, unless that is null.
  void note_changes_in(Inverses<ConsumerGroup>* inverses);
  // Adds the consumer if it is new.
  void see(Text consumer, Time now);
  // Its pending entries go with it.
  void remove(Text consumer);
  // Makes the entry pending, and takes it from any other consumer. Requires: the consumer exists.
  void deliver(StreamId id, Text consumer, Time time, std::uint64_t count);
  // Returns whether the entry was pending.
  bool acknowledge(StreamId id);

 private:
  void on_undone(auto inverse) {
    if (inverses_ != nullptr) inverses_->emplace_back(std::move(inverse));
  }

  Consumers consumers_;
  Pending pending_;
  std::size_t name_bytes_ = 0;
  Digest digest_ = 0;  // Of the consumers and the pending entries.
  Inverses<ConsumerGroup>* inverses_ = nullptr;
};

}  // namespace store
