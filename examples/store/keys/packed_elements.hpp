// Elements in the form that records and snapshots hold, and where each begins. A command works on a
// copy of a small record's bytes, and those become the next record: no element is decoded unless
// the command needs it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "store/keys/name.hpp"

namespace store {

inline constexpr std::size_t kSmallBytesMax = 4096;
inline constexpr std::size_t kSmallElementsMax = 128;

class PackedElements {
 public:
  // What follows each name: nothing, a text with its length, or the eight bytes of a double.
  enum class Values : std::uint8_t { kNone, kTexts, kScores };

  PackedElements() = default;
  // Throws std::runtime_error if the bytes are invalid.
  PackedElements(Text packed, Values values);

  [[nodiscard]] std::size_t size() const { return starts_.size(); }
  // Of the names and texts, without their lengths.
  [[nodiscard]] std::size_t bytes() const { return text_bytes_; }
  // The texts are valid until the next change.
  [[nodiscard]] Text packed() const { return packed_; }
  [[nodiscard]] Text name_at(std::size_t index) const;
  [[nodiscard]] Text value_at(std::size_t index) const;
  // A copy of the elements from `begin` up to `end`, without spare room. Requires: no values.
  [[nodiscard]] PackedElements part(std::size_t begin, std::size_t end) const;

  // Requires: neither text lies in this object, and each element then begins in the first 64 KiB.
  void insert_at(std::size_t index, Text name, Text value = {});
  void erase_at(std::size_t index);

  // These require the order of ByHash, which all but lists have.
  [[nodiscard]] std::size_t lower_bound(Name name) const;
  [[nodiscard]] std::optional<std::size_t> find(Name name) const;
  // Returns false if the value would no longer be small. The name is then missing.
  [[nodiscard]] bool put(Name name, Text value);
  bool erase(Name name);

 private:
  [[nodiscard]] std::size_t start_of(std::size_t index) const;
  [[nodiscard]] std::size_t bytes_of(Text name, Text value) const;

  std::string packed_;
  std::vector<std::uint16_t> starts_;
  std::uint32_t text_bytes_ = 0;
  Values values_ = Values::kNone;
};

}  // namespace store
