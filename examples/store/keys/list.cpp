#include "store/keys/list.hpp"

#include <algorithm>

namespace store {
namespace {

constexpr std::size_t kChunkBytesMax = 8192;

}  // namespace

List::List(Text bytes) {
  PackedElements elements(bytes, PackedElements::Values::kNone);
  size_ = elements.size();
  bytes_ = elements.bytes();
  if (size_ > 0) chunks_.push_back({0, std::move(elements)});
}

Text List::operator[](std::size_t index) const {
  const Place place = place_of(index);
  return chunks_[place.chunk].elements.name_at(place.index);
}

void List::insert(std::size_t index, Text element) {
  if (chunks_.empty()) chunks_.emplace_back();
  Place place = place_of(index);
  if (const Chunk& found = chunks_[place.chunk]; found.bytes() > kChunkBytesMax) {
    // A long element stays alone, so that its neighbours do not move it.
    const std::int64_t first = found.first + place.index;
    place = {place.chunk + place.index, 0};
    chunks_.insert(chunks_.begin() + place.chunk, Chunk{first});
  } else if (element.size() > kChunkBytesMax && place.index < found.size()) {
    split_at(place);  // Only the last element of a chunk may be long.
  }
  chunks_[place.chunk].elements.insert_at(place.index, element);
  bytes_ += element.size();
  on_resized(place.chunk, 1);
  const std::size_t before = chunks_.size();
  split_if_full(place.chunk);
  for (std::size_t i = chunks_.size() - before + 1; i > 0; --i) merge_if_small(place.chunk + i - 1);
}

std::string List::take(std::size_t index) {
  const Place place = place_of(index);
  Chunk& chunk = chunks_[place.chunk];
  std::string element(chunk.elements.name_at(place.index));
  chunk.elements.erase_at(place.index);
  bytes_ -= element.size();
  on_resized(place.chunk, -1);
  if (chunk.size() == 0) chunks_.erase(chunks_.begin() + place.chunk);
  merge_if_small(place.chunk + 1);
  merge_if_small(place.chunk);
  return element;
}

void List::overwrite(std::size_t index, Text element) {
  const Place place = place_of(index);
  Chunk& chunk = chunks_[place.chunk];
  bytes_ += element.size() - chunk.elements.name_at(place.index).size();
  chunk.elements.erase_at(place.index);
  chunk.elements.insert_at(place.index, element);
  split_if_full(place.chunk);
}

List List::without(std::vector<std::size_t> indexes) const {
  List rest;
  for (std::size_t index = 0; index < size_; ++index) {
    const bool goes = !indexes.empty() && indexes.back() == index;
    goes ? indexes.pop_back() : rest.insert(rest.size(), (*this)[index]);
  }
  return rest;
}

List::Place List::place_of(std::size_t index) const {
  const std::int64_t position = chunks_.front().first + index;
  const auto chunk = std::ranges::upper_bound(chunks_, position, {}, &Chunk::first) - 1;
  return {static_cast<std::size_t>(chunk - chunks_.begin()),
          static_cast<std::size_t>(position - chunk->first)};
}

void List::on_resized(std::size_t chunk, int difference) {
  size_ += difference;
  if (chunk < chunks_.size() / 2) {
    for (std::size_t i = 0; i <= chunk; ++i) chunks_[i].first -= difference;
  } else {
    for (std::size_t i = chunk + 1; i < chunks_.size(); ++i) chunks_[i].first += difference;
  }
}

// Moves the chunk into the one before it. Many tiny chunks would make on_resized() slow.
void List::merge_if_small(std::size_t chunk) {
  if (chunk == 0 || chunk >= chunks_.size()) return;
  Chunk& before = chunks_[chunk - 1];
  const Chunk& own = chunks_[chunk];
  if (before.size() + own.size() > kChunkElementsMax / 2) return;
  if (before.bytes() + own.bytes() > kChunkBytesMax / 2) return;
  for (std::size_t i = 0; i < own.size(); ++i)
    before.elements.insert_at(before.size(), own.elements.name_at(i));
  chunks_.erase(chunks_.begin() + chunk);
}

void List::split_if_full(std::size_t chunk) {
  const std::size_t count = chunks_[chunk].size();
  if (count == 1 || (count <= kChunkElementsMax && chunks_[chunk].bytes() <= kChunkBytesMax))
    return;
  split_at({chunk, count / 2});
  split_if_full(chunk + 1);
  split_if_full(chunk);
}

void List::split_at(Place place) {
  const Chunk whole = std::move(chunks_[place.chunk]);
  chunks_[place.chunk] = {whole.first, whole.elements.part(0, place.index)};
  chunks_.insert(chunks_.begin() + place.chunk + 1,
                 {whole.first + static_cast<std::int64_t>(place.index),
                  whole.elements.part(place.index, whole.size())});
}

}  // namespace store
