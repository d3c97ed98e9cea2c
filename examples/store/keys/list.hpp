// A list of strings. Neighbours share a buffer, so an element costs only three extra bytes.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "store/keys/packed_elements.hpp"

namespace store {

class List {
 public:
  static constexpr std::size_t kChunkElementsMax = 256;

  List() = default;
  // Takes the bytes of a small record. Throws std::runtime_error if they are invalid.
  explicit List(Text bytes);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  // It differs between nodes, so no command may depend on it.
  [[nodiscard]] std::size_t chunk_count() const { return chunks_.size(); }
  // Null unless the list is one chunk.
  [[nodiscard]] const PackedElements* packed() const {
    return chunks_.size() == 1 ? &chunks_[0].elements : nullptr;
  }
  // Valid until the list changes.
  [[nodiscard]] Text operator[](std::size_t index) const;

  void insert(std::size_t index, Text element);
  std::string take(std::size_t index);
  // Unlike take() and insert(), it renumbers no chunks. Requires: both elements are short.
  void overwrite(std::size_t index, Text element);
  // Requires: the indexes descend.
  [[nodiscard]] List without(std::vector<std::size_t> indexes) const;

 private:
  struct Chunk {
    // The position of its first element. Positions are consecutive, but begin anywhere: so a change
    // at either end of the list touches only one chunk.
    std::int64_t first = 0;
    PackedElements elements = {};

    [[nodiscard]] std::size_t size() const { return elements.size(); }
    [[nodiscard]] std::size_t bytes() const { return elements.bytes(); }
  };
  struct Place {
    std::size_t chunk, index;
  };

  [[nodiscard]] Place place_of(std::size_t index) const;
  void on_resized(std::size_t chunk, int difference);
  void merge_if_small(std::size_t chunk);
  void split_if_full(std::size_t chunk);
  void split_at(Place place);

  std::deque<Chunk> chunks_;  // None is empty.
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace store
