#include "store/keys/record.hpp"

#include <algorithm>
#include <cstring>

#include "store/keys/value_digest.hpp"

namespace store {

Record::Record(Name key, Type type, Text packed) : hash_(key.hash()) {
  const auto key_bytes = static_cast<std::uint32_t>(key.name().size());
  void* const memory = operator new(sizeof(Head) + key_bytes + packed.size());
  head_.reset(new (memory) Head{type, key_bytes, packed.size()});
  std::copy_n(packed.data(), packed.size(),
              std::copy_n(key.name().data(), key_bytes, head_->text()));
}

Record::Record(Name key, ValuePtr value, std::optional<Digest> known)
    : Record(key, type_of(*value),
             is_small(*value) ? packer_of(*value)(Text::npos) : std::string(sizeof(Digest), '0')) {
  if (is_small(*value)) return;
  const Digest of_value = known.has_value() ? *known : digest_of(*value);
  std::memcpy(head_->text() + head_->key_bytes, &of_value, sizeof(Digest));
  head_->value_bytes = weight_of(*value);
  head_->large = std::move(value);
}

Record Record::copy_as(Name key) const {
  Record copy =
      large() != nullptr ? Record(key, large(), value_digest()) : Record(key, type(), bytes());
  copy.stamp(expires(), written());
  return copy;
}

Text Record::bytes() const {
  if (large() != nullptr) return std::get<std::string>(*large());
  return {head_->text() + head_->key_bytes, head_->value_bytes};
}

Digest Record::value_digest() const {
  if (large() == nullptr) return text_digest(bytes());
  Digest kept = 0;
  std::memcpy(&kept, head_->text() + head_->key_bytes, sizeof(Digest));
  return kept;
}

std::optional<Text> Record::field(Text name) const {
  return large() != nullptr ? std::get<Hash>(*large()).find(name) : packed_field(bytes(), name);
}

ValuePtr Record::unpacked() const {
  if (large() != nullptr) return large();
  ValuePtr value = empty_value(type());
  unpack(bytes(), *value);
  return value;
}

void Record::Free::operator()(Head* head) const {
  head->~Head();
  operator delete(head);
}

}  // namespace store
