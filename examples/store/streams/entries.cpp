#include "store/streams/entries.hpp"

#include <algorithm>
#include <iterator>

namespace store {
namespace {

using synod::ByteReader;
using synod::ByteWriter;

// The defaults of Redis. A longer entry has a block of its own.
constexpr std::size_t kBlockEntriesMax = 100;
constexpr std::size_t kBlockBytesMax = 4096;

StreamEntry read_entry(ByteReader& in) {
  return {StreamId::read(in), in.varint(), in.bytes(in.left())};
}

bool has_valid_words(const StreamEntry& entry) {
  ByteReader in(entry.packed_words);
  std::size_t count = 0;
  for (; in.ok() && in.left() > 0; ++count) in.text(in.left());
  return in.ok() && count == entry.word_count && count > 0 && count % 2 == 0;
}

Digest entries_digest(std::span<const std::byte> packed) {
  Digest sum = 0;
  for (ByteReader in(packed); in.left() > 0;) {
    const StreamEntry entry = read_entry(in);
    sum += mixed(entry.id.time, entry.id.sequence, synod::fingerprint(entry.packed_words));
  }
  return sum;
}

// The block without its bytes.
StreamEntries::Block counts_of(const StreamEntries::Block& block) {
  return {{}, block.size, block.last_added, block.added, block.added_bytes, block.digest};
}

// The only block that can hold `id`. If `id` comes before all blocks, the first one.
auto block_of(auto& blocks, StreamId id) {
  const auto after = blocks.upper_bound(id);
  return after == blocks.begin() ? after : std::prev(after);
}

}  // namespace

std::optional<StreamId> StreamId::next() const {
  if (*this == kHighestId) return std::nullopt;
  return StreamId{time + (sequence == UINT64_MAX), sequence + 1};
}

std::optional<StreamId> StreamId::previous() const {
  if (*this == kLowestId) return std::nullopt;
  return StreamId{time - (sequence == 0), sequence - 1};
}

std::string StreamId::text() const { return std::to_string(time) + '-' + std::to_string(sequence); }

void StreamId::write(ByteWriter out) const {
  out.varint(time);
  out.varint(sequence);
}

std::optional<StreamEntry> StreamEntries::first() const {
  if (blocks_.empty()) return std::nullopt;
  ByteReader in(blocks_.begin()->second.packed);
  return read_entry(in);
}

std::optional<StreamEntry> StreamEntries::last() const {
  std::optional<StreamEntry> found;
  if (blocks_.empty()) return found;
  for (ByteReader in(blocks_.rbegin()->second.packed); in.left() > 0;) found = read_entry(in);
  return found;
}

std::optional<StreamEntry> StreamEntries::find(StreamId id) const {
  std::optional<StreamEntry> found;
  visit_up(id, id, [&found](const StreamEntry& entry) {
    found = entry;
    return false;
  });
  return found;
}

void StreamEntries::visit_up(StreamId low, StreamId high, const Visit& visit) const {
  for (auto block = block_of(blocks_, low); block != blocks_.end(); ++block) {
    for (ByteReader in(block->second.packed); in.left() > 0;) {
      const StreamEntry entry = read_entry(in);
      if (entry.id > high || (entry.id >= low && !visit(entry))) return;
    }
  }
}

void StreamEntries::visit_down(StreamId low, StreamId high, const Visit& visit) const {
  std::vector<StreamEntry> entries;
  for (auto block = blocks_.upper_bound(high); block != blocks_.begin();) {
    --block;
    for (ByteReader in(block->second.packed); in.left() > 0;) entries.push_back(read_entry(in));
    for (; !entries.empty(); entries.pop_back()) {
      const StreamEntry& entry = entries.back();
      if (entry.id < low || (entry.id <= high && !visit(entry))) return;
    }
  }
}

void StreamEntries::append(StreamId id, std::span<const Text> words,
                           Inverses<StreamEntries>* inverses) {
  synod::Bytes packed_words;
  for (const Text word : words) ByteWriter(packed_words).text(word);
  Block* block = blocks_.empty() ? nullptr : &blocks_.rbegin()->second;
  if (block == nullptr || block->added >= kBlockEntriesMax ||
      block->added_bytes + packed_words.size() >= kBlockBytesMax) {
    if (block != nullptr) block->packed.shrink_to_fit();
    block = &blocks_[id];
  }
  const std::size_t before = block->packed.size();
  ByteWriter out(block->packed);
  id.write(out);
  out.varint(words.size());
  out.bytes(packed_words);
  if (inverses != nullptr) {
    inverses->emplace_back([key = blocks_.rbegin()->first, old = counts_of(*block), before,
                            end = block->packed.size()](StreamEntries& entries) {
      entries.splice(key, old, before, end);
    });
  }
  const Digest added = entries_digest(std::span(block->packed).subspan(before));
  block->digest += added;
  digest_ += added;
  block->last_added = id;
  block->added_bytes += packed_words.size();
  ++block->added;
  ++block->size;
  ++size_;
  bytes_ += block->packed.size() - before;
}

bool StreamEntries::erase(StreamId id, Inverses<StreamEntries>* inverses) {
  if (blocks_.empty()) return false;
  const auto block = block_of(blocks_, id);
  const synod::Bytes& packed = block->second.packed;
  for (ByteReader in(packed); in.left() > 0;) {
    const std::size_t begin = packed.size() - in.left();
    if (read_entry(in).id != id) continue;
    cut(block, begin, packed.size() - in.left(), 1, inverses);
    return true;
  }
  return false;
}

std::size_t StreamEntries::trim(const Trim& trim, Inverses<StreamEntries>* inverses) {
  const std::size_t before = size_;
  // Whether the first `count` entries go, of which `id` is the last.
  const auto go = [&](std::size_t count, StreamId id) {
    return trim.length_max.has_value() ? size_ - count >= *trim.length_max : id < trim.lowest;
  };
  while (!blocks_.empty()) {
    const Block& block = blocks_.begin()->second;
    if (before - size_ + block.size > trim.removed_max || !go(block.size, block.last_added)) break;
    cut(blocks_.begin(), 0, block.packed.size(), block.size, inverses);
  }
  if (trim.is_approximate || blocks_.empty()) return before - size_;
  const synod::Bytes& packed = blocks_.begin()->second.packed;
  std::size_t count = 0, end = 0;
  for (ByteReader in(packed); in.left() > 0 && go(count + 1, read_entry(in).id); ++count) {
    end = packed.size() - in.left();
  }
  if (count > 0) cut(blocks_.begin(), 0, end, count, inverses);
  return before - size_;
}

void StreamEntries::cut(Blocks::iterator block, std::size_t begin, std::size_t end,
                        std::size_t count, Inverses<StreamEntries>* inverses) {
  synod::Bytes& packed = block->second.packed;
  const bool is_whole = count == block->second.size;
  const std::span part = std::span(packed).subspan(begin, end - begin);
  const Digest removed = is_whole ? block->second.digest : entries_digest(part);
  if (inverses != nullptr) {
    Block old = counts_of(block->second);
    is_whole ? old.packed.swap(packed) : old.packed.assign(part.begin(), part.end());
    inverses->emplace_back([key = block->first, kept = std::move(old), begin](auto& all) mutable {
      all.splice(key, std::move(kept), begin, begin);
    });
  }
  size_ -= count;
  bytes_ -= end - begin;
  digest_ -= removed;
  if (is_whole) return void(blocks_.erase(block));
  block->second.size -= count;
  block->second.digest -= removed;
  packed.erase(packed.begin() + begin, packed.begin() + end);
  if (packed.capacity() > 4 * packed.size()) packed.shrink_to_fit();
}

void StreamEntries::splice(StreamId key, Block old, std::size_t begin, std::size_t end) {
  Block& block = blocks_[key];
  size_ += old.size - block.size;
  bytes_ += old.packed.size() - (end - begin);
  digest_ += old.digest - block.digest;
  if (old.size == 0) return void(blocks_.erase(key));
  old.packed.insert(old.packed.begin(), block.packed.begin(), block.packed.begin() + begin);
  old.packed.insert(old.packed.end(), block.packed.begin() + end, block.packed.end());
  block = std::move(old);
}

void StreamEntries::write_block(const Blocks::value_type& block, ByteWriter out) {
  block.first.write(out);
  block.second.last_added.write(out);
  out.varint(block.second.added);
  out.varint(block.second.added_bytes);
  out.bytes(block.second.packed);
}

void StreamEntries::read_block(ByteReader& in) {
  const StreamId first_added = StreamId::read(in);
  Block block{.last_added = StreamId::read(in), .added = in.varint(), .added_bytes = in.varint()};
  const std::span<const std::byte> packed = in.bytes(in.left());
  std::optional<StreamId> lowest = first_added;
  for (ByteReader entries(packed); entries.left() > 0; ++block.size) {
    const StreamEntry entry = read_entry(entries);
    if (!entries.ok() || !has_valid_words(entry) || !lowest.has_value() || entry.id < *lowest ||
        entry.id > block.last_added) {
      return in.fail();
    }
    lowest = entry.id.next();
  }
  if (block.size == 0 || block.size > block.added || block.added > kBlockEntriesMax ||
      (size_ > 0 && first_added <= last()->id)) {
    return in.fail();
  }
  block.packed.assign(packed.begin(), packed.end());
  block.digest = entries_digest(packed);
  digest_ += block.digest;
  size_ += block.size;
  bytes_ += packed.size();
  blocks_.emplace(first_added, std::move(block));
}

}  // namespace store
