// The entries of a stream, in the order of their ids. Neighbours share a block. `MAXLEN ~` removes
// only whole blocks, so all nodes must have the same ones, and snapshots keep them.
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <absl/container/btree_map.h>
#include <synod/bytes.hpp>

#include "store/keys/mixing.hpp"
#include "store/keys/undo.hpp"

namespace store {

struct StreamId {
  std::uint64_t time = 0, sequence = 0;

  auto operator<=>(const StreamId&) const = default;
  // Nothing after the highest id, or before the lowest.
  [[nodiscard]] std::optional<StreamId> next() const;
  [[nodiscard]] std::optional<StreamId> previous() const;
  [[nodiscard]] std::string text() const;

  void write(synod::ByteWriter out) const;
  [[nodiscard]] static StreamId read(synod::ByteReader& in) { return {in.varint(), in.varint()}; }
};
inline constexpr StreamId kLowestId{}, kHighestId{UINT64_MAX, UINT64_MAX};

// Valid until the entries change.
struct StreamEntry {
  StreamId id;
  std::size_t word_count = 0;                    // Fields and values, in turns.
  std::span<const std::byte> packed_words = {};  // Each as ByteWriter::text() writes it.
};

// Which of the oldest entries to remove.
struct Trim {
  std::optional<std::uint64_t> length_max = {};  // If it is not set, `lowest` decides.
  StreamId lowest = {};
  bool is_approximate = false;  // Only whole blocks.
  std::uint64_t removed_max = UINT64_MAX;
};

class StreamEntries {
 public:
  struct Block {
    synod::Bytes packed = {};
    std::size_t size = 0;
    // These include the entries that it has lost. So it fills up as a node of Redis does.
    StreamId last_added = {};
    std::uint64_t added = 0, added_bytes = 0;
    Digest digest = 0;  // Of the entries that it has.
  };
  // By the first id that each has had. None is empty.
  using Blocks = absl::btree_map<StreamId, Block>;
  using Visit = std::function<bool(const StreamEntry&)>;

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t weight() const { return bytes_ + 160 * blocks_.size(); }
  [[nodiscard]] Digest digest() const { return digest_ + blocks_.size(); }
  [[nodiscard]] const Blocks& blocks() const { return blocks_; }
  [[nodiscard]] std::optional<StreamEntry> first() const;
  [[nodiscard]] std::optional<StreamEntry> last() const;
  [[nodiscard]] std::optional<StreamEntry> find(StreamId id) const;
  // These include both ids, and stop when `visit` returns false.
  void visit_up(StreamId low, StreamId high, const Visit& visit) const;
  void visit_down(StreamId low, StreamId high, const Visit& visit) const;

  // These add to `inverses`, unless that is null. Requires: `id` is higher than that of each entry.
  void append(StreamId id, std::span<const Text> words, Inverses<StreamEntries>* inverses);
  bool erase(StreamId id, Inverses<StreamEntries>* inverses);
  // Returns the number of removed entries.
  std::size_t trim(const Trim& trim, Inverses<StreamEntries>* inverses);

  static void write_block(const Blocks::value_type& block, synod::ByteWriter out);
  // Appends a block, or lets `in` fail.
  void read_block(synod::ByteReader& in);

 private:
  // Removes `count` entries, which have the bytes from `begin` up to `end`.
  void cut(Blocks::iterator block, std::size_t begin, std::size_t end, std::size_t count,
           Inverses<StreamEntries>* inverses);
  // Gives a block the counts of `old`, and its bytes in place of those from `begin` up to `end`.
  void splice(StreamId key, Block old, std::size_t begin, std::size_t end);

  Blocks blocks_;
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
  Digest digest_ = 0;
};

}  // namespace store
