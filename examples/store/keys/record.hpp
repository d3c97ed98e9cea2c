// One key with its value. The key and a small value share one allocation.
#pragma once

#include <cstdint>
#include <memory>

#include "store/keys/mixing.hpp"
#include "store/keys/time.hpp"
#include "store/keys/value.hpp"

namespace store {

inline constexpr Time kNoExpiry = -1;
using Change = std::uint64_t;  // The keyspace numbers its writes from 1.

class Record {
 public:
  Record(Name key, Type type, Text packed) : Record(key, type, packed, text_digest(packed)) {}
  // Packs a small value, and shares a large one. Without `known`, it reads that for its digest.
  Record(Name key, ValuePtr value, std::optional<Digest> known = {});
  // Shares a large value with this record.
  [[nodiscard]] Record copy_as(Name key) const;

  [[nodiscard]] std::uint64_t hash() const { return hash_; }
  // The text stays in place when the record moves.
  [[nodiscard]] Text name() const { return {head_->text(), head_->key_bytes}; }
  [[nodiscard]] Name key() const { return {hash(), name()}; }
  [[nodiscard]] Type type() const { return head_->type; }
  // Null if the value is packed.
  [[nodiscard]] const ValuePtr& large() const {
    return head_->is_large ? static_cast<const LargeHead&>(*head_).value : kPacked;
  }
  // Requires: the value is packed, or a string.
  [[nodiscard]] Text bytes() const;
  // Requires: the value is a hash.
  [[nodiscard]] std::optional<Text> field(Text name) const;
  [[nodiscard]] ValuePtr unpacked() const;
  void prefetch() const { __builtin_prefetch(head_.get()); }
  // Of the key and a packed value. It reads the head, so prefetch() that earlier.
  void prefetch_text() const;
  // Its estimated memory, when it was made.
  [[nodiscard]] std::size_t weight() const { return 96 + head_->key_bytes + head_->value_bytes; }
  // Of a large value: as it was when the record was made.
  [[nodiscard]] Digest value_digest() const { return head_->value_digest; }
  [[nodiscard]] Digest digest() const {
    return mixed(hash_ << 8 | static_cast<Digest>(type()), value_digest(), expires(), written());
  }

  [[nodiscard]] Time expires() const { return head_->expires; }
  [[nodiscard]] bool is_expired(Time now) const {
    return expires() != kNoExpiry && expires() < now;
  }
  [[nodiscard]] Change written() const { return head_->written; }
  void stamp(Time expires, Change written) {
    head_->expires = expires;
    head_->written = written;
  }

 private:
  // The key follows it, and then the packed value.
  struct Head {
    Type type;
    bool is_large;
    std::uint32_t key_bytes;
    std::size_t value_bytes;
    Digest value_digest;  // Kept, so that an overwrite need not read the old value.
    Time expires = kNoExpiry;
    Change written = 0;

    [[nodiscard]] char* text() {
      return reinterpret_cast<char*>(this) + (is_large ? sizeof(LargeHead) : sizeof(Head));
    }
    void prefetch_text();  // Requires: it is not large.
  };
  struct LargeHead : Head {
    ValuePtr value;
  };
  struct Free {
    void operator()(Head* head) const;
  };

  static inline const ValuePtr kPacked;

  Record(Name key, Type type, Text packed, Digest of_packed);

  std::uint64_t hash_;  // Not in the head, so that a search stays within the tree's nodes.
  std::unique_ptr<Head, Free> head_;
};

}  // namespace store
