// Up to 512 short elements in one buffer, in the order of their hashes. A tree would take five to
// thirty times the memory. A search reads only the elements whose hashes begin with the same bits.
#pragma once

#include <array>
#include <optional>

#include <synod/bytes.hpp>

#include "store/keys/name.hpp"

namespace store {

// An integer is not stored as text, so its text is valid only as long as this object.
class ElementName {
 public:
  explicit ElementName(Text stored) : stored_(stored) {}
  explicit ElementName(std::int64_t number);

  operator Text() const { return digit_count_ > 0 ? Text(digits_.data(), digit_count_) : stored_; }

 private:
  Text stored_;
  std::array<char, 20> digits_ = {};
  std::uint8_t digit_count_ = 0;
};

class DenseElements {
 public:
  using Place = std::size_t;  // Where an element begins. The first place is 0.

  explicit DenseElements(bool has_values) : has_values_(has_values) {}

  [[nodiscard]] std::size_t size() const { return size_; }
  // Of the names and values, as text.
  [[nodiscard]] std::size_t bytes() const { return text_bytes_; }
  [[nodiscard]] Place end() const { return packed_.size(); }
  [[nodiscard]] Place after(Place place) const;
  [[nodiscard]] ElementName name_at(Place place) const;
  [[nodiscard]] Text value_at(Place place) const;
  [[nodiscard]] std::optional<Place> find(Name name) const;
  [[nodiscard]] Place lower_bound(Name name) const;

  // Returns false if it has no room. The name is then missing, even if it had another value.
  [[nodiscard]] bool put(Name name, Text value);
  bool erase(Name name);

 private:
  static constexpr std::size_t kBuckets = 32;

  [[nodiscard]] static std::size_t bucket_of(Name name);
  [[nodiscard]] Place begin_of(std::size_t bucket) const;
  [[nodiscard]] Place after_name(Place place) const;
  [[nodiscard]] std::size_t size_of(std::size_t bucket) const;
  [[nodiscard]] bool insert(Name name, Text value);
  void on_resized(std::size_t bucket, std::ptrdiff_t difference);

  synod::Bytes packed_;
  std::array<std::uint16_t, kBuckets> ends_ = {};
  std::uint32_t text_bytes_ = 0;
  std::uint16_t size_ = 0;
  bool has_values_;
};

}  // namespace store
