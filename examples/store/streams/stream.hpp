// A stream: its entries, its consumer groups, and what it remembers of entries that have gone.
// Because of that memory, its key stays when the last entry goes.
#pragma once

#include "store/streams/group.hpp"

namespace store {

struct Stream {
  class Groups {
   public:
    using ByName = absl::btree_map<std::string, ConsumerGroup, std::less<>>;

    [[nodiscard]] const ByName& all() const { return all_; }
    // Null if there is none.
    [[nodiscard]] const ConsumerGroup* find(Text name) const;
    [[nodiscard]] std::size_t weight() const { return weight_; }
    [[nodiscard]] Digest digest() const { return digest_; }

    // Adds the group if it is new. `change` must not throw.
    void change(Text name, const std::function<void(ConsumerGroup&)>& change);
    // Removes the group. Requires: it exists.
    ConsumerGroup take(Text name);

   private:
    ByName all_;
    std::size_t weight_ = 0;
    Digest digest_ = 0;
  };

  StreamEntries entries;
  Groups groups;
  StreamId last_id;          // No entry has a higher one.
  StreamId highest_deleted;  // By XDEL. Trimming does not count.
  std::uint64_t entries_added = 0;

  [[nodiscard]] std::size_t weight() const { return 256 + entries.weight() + groups.weight(); }
  [[nodiscard]] Digest digest() const;
  // 0-0 if it is empty.
  [[nodiscard]] StreamId first_id() const { return entries.first().value_or(StreamEntry()).id; }
  // Moves a group on to the entry that follows its last one.
  void advance(ConsumerGroup& group, StreamId id) const;
  // The number of entries that the group has not read. Deletions can hide it.
  [[nodiscard]] std::optional<std::uint64_t> lag_of(const ConsumerGroup& group) const;
};

// For snapshots: see Packer and unpack() in keys/value.hpp.
[[nodiscard]] std::function<std::string(std::size_t bytes)> packer_for(const Stream& stream);
void read_element(synod::ByteReader& in, Stream& stream);

}  // namespace store
