#include "store/keys/record.hpp"

#include <algorithm>

#include "store/keys/value_digest.hpp"

namespace store {

Record::Record(Name key, Type type, Text packed, Digest of_packed) : hash_(key.hash()) {
  const auto key_bytes = static_cast<std::uint32_t>(key.name().size());
  void* const memory = operator new(sizeof(Head) + key_bytes + packed.size());
  head_.reset(new (memory) Head{type, false, key_bytes, packed.size(), of_packed});
  std::copy_n(packed.data(), packed.size(),
              std::copy_n(key.name().data(), key_bytes, head_->text()));
}

Record::Record(Name key, ValuePtr value, std::optional<Digest> known) : hash_(key.hash()) {
  if (is_small(*value)) {
    const std::optional<Text> packed = packed_bytes(*value);
    *this = packed.has_value() ? Record(key, type_of(*value), *packed)
                               : Record(key, type_of(*value), packer_of(*value)(Text::npos));
    return;
  }
  const auto key_bytes = static_cast<std::uint32_t>(key.name().size());
  const Head head{type_of(*value), true, key_bytes, weight_of(*value),
                  known.has_value() ? *known : digest_of(*value)};
  void* const memory = operator new(sizeof(LargeHead) + key_bytes);
  head_.reset(new (memory) LargeHead{head, std::move(value)});
  std::copy_n(key.name().data(), key_bytes, head_->text());
}

Record Record::copy_as(Name key) const {
  Record copy = large() != nullptr ? Record(key, large(), value_digest())
                                   : Record(key, type(), bytes(), value_digest());
  copy.stamp(expires(), written());
  return copy;
}

void Record::prefetch_text() const {
  if (!head_->is_large) head_->prefetch_text();
}

Text Record::bytes() const {
  if (large() != nullptr) return std::get<std::string>(*large());
  return {head_->text() + head_->key_bytes, head_->value_bytes};
}

std::optional<Text> Record::field(Text name) const {
  return large() != nullptr ? std::get<Hash>(*large()).find(name) : packed_field(bytes(), name);
}

ValuePtr Record::unpacked() const {
  return large() != nullptr ? large() : small_value(type(), bytes());
}

void Record::Head::prefetch_text() {
  const std::size_t size = std::min<std::size_t>(key_bytes + value_bytes, 512);
  for (std::size_t at = 0; at < size; at += 64) __builtin_prefetch(text() + size - at);
}

void Record::Free::operator()(Head* head) const {
  if (head->is_large) {
    static_cast<LargeHead*>(head)->~LargeHead();
  } else {
    head->prefetch_text();  // The allocator gives this memory to the next record of that size.
  }
  operator delete(head);
}

}  // namespace store
