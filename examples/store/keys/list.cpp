#include "store/keys/list.hpp"

#include <algorithm>

namespace store {
namespace {

constexpr std::size_t kChunkBytesMax = 8192;

}  // namespace

Text List::Chunk::at(std::size_t index) const {
  return Text(bytes).substr(starts[index], starts[index + 1] - starts[index]);
}

void List::Chunk::insert(std::size_t index, Text element) {
  bytes.insert(starts[index], element);
  starts.insert(starts.begin() + index, starts[index]);
  while (++index < starts.size()) starts[index] += static_cast<std::uint32_t>(element.size());
}

void List::Chunk::erase(std::size_t index) {
  const std::uint32_t length = starts[index + 1] - starts[index];
  bytes.erase(starts[index], length);
  starts.erase(starts.begin() + index);
  for (; index < starts.size(); ++index) starts[index] -= length;
  if (bytes.capacity() > 4 * bytes.size()) bytes.shrink_to_fit();
}

Text List::operator[](std::size_t index) const {
  const Place place = place_of(index);
  return chunks_[place.chunk].at(place.index);
}

void List::insert(std::size_t index, Text element) {
  if (chunks_.empty()) chunks_.emplace_back();
  Place place = place_of(index);
  if (const Chunk& found = chunks_[place.chunk]; found.bytes.size() > kChunkBytesMax) {
    // A long element stays alone, so that its neighbours do not move it.
    const std::int64_t first = found.first + place.index;
    place = {place.chunk + place.index, 0};
    chunks_.insert(chunks_.begin() + place.chunk, Chunk{first});
  }
  chunks_[place.chunk].insert(place.index, element);
  bytes_ += element.size();
  on_resized(place.chunk, 1);
  const std::size_t before = chunks_.size();
  split_if_full(place.chunk);
  for (std::size_t i = chunks_.size() - before + 1; i > 0; --i) merge_if_small(place.chunk + i - 1);
}

std::string List::take(std::size_t index) {
  const Place place = place_of(index);
  Chunk& chunk = chunks_[place.chunk];
  std::string element(chunk.at(place.index));
  chunk.erase(place.index);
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
  bytes_ += element.size() - chunk.at(place.index).size();
  chunk.erase(place.index);
  chunk.insert(place.index, element);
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
  if (before.bytes.size() + own.bytes.size() > kChunkBytesMax / 2) return;
  for (std::size_t i = 0; i < own.size(); ++i) before.insert(before.size(), own.at(i));
  chunks_.erase(chunks_.begin() + chunk);
}

void List::split_if_full(std::size_t chunk) {
  const std::size_t count = chunks_[chunk].size();
  if (count == 1 || (count <= kChunkElementsMax && chunks_[chunk].bytes.size() <= kChunkBytesMax))
    return;
  const Chunk whole = std::move(chunks_[chunk]);
  const auto part = [&whole](std::size_t begin, std::size_t end) {
    Chunk made{whole.first + static_cast<std::int64_t>(begin)};
    made.bytes.reserve(whole.starts[end] - whole.starts[begin]);
    made.starts.reserve(end - begin + 1);
    for (std::size_t i = begin; i < end; ++i) made.insert(made.size(), whole.at(i));
    return made;
  };
  chunks_[chunk] = part(0, whole.size() / 2);
  chunks_.insert(chunks_.begin() + chunk + 1, part(whole.size() / 2, whole.size()));
  split_if_full(chunk + 1);
  split_if_full(chunk);
}

}  // namespace store
