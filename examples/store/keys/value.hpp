// A key's value, and its packed form: the elements one after the other. Small values are kept
// packed, because a tree costs several times their size. Snapshots hold all values in that form.
//
// A collection of up to 128 elements and 4 KiB is packed. Commands work on that form: see
// packed_elements.hpp.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <variant>

#include "store/keys/list.hpp"
#include "store/keys/sorted_set.hpp"
#include "store/streams/stream.hpp"

namespace store {

// Both in the same order. Snapshots contain these numbers.
enum class Type : std::uint8_t { kString, kList, kSet, kSortedSet, kHash, kStream };
using Value = std::variant<std::string, List, Set, SortedSet, Hash, Stream>;
using ValuePtr = std::shared_ptr<Value>;

template <class T>
inline constexpr Type kTypeOf = std::same_as<T, List>        ? Type::kList
                                : std::same_as<T, Set>       ? Type::kSet
                                : std::same_as<T, SortedSet> ? Type::kSortedSet
                                : std::same_as<T, Hash>      ? Type::kHash
                                : std::same_as<T, Stream>    ? Type::kStream
                                                             : Type::kString;
[[nodiscard]] inline Type type_of(const Value& value) { return static_cast<Type>(value.index()); }
[[nodiscard]] Text name_of(Type type);

// A string counts as one element. A stream counts by its weight, so it is never empty.
[[nodiscard]] std::size_t size_of(const Value& value);
// No stream is small: each XADD would unpack it.
[[nodiscard]] bool is_small(const Value& value);
// Estimates the memory of an unpacked value. The result depends only on the elements.
[[nodiscard]] std::size_t weight_of(const Value& value);

// Each call packs about `bytes` more of the value; at the end it returns nothing. The value must
// not change meanwhile.
using Packer = std::function<std::string(std::size_t bytes)>;
[[nodiscard]] Packer packer_of(const Value& value);
// The same bytes, if the value holds them in one piece anyway.
[[nodiscard]] std::optional<Text> packed_bytes(const Value& value);

[[nodiscard]] std::optional<Text> packed_field(Text packed_hash, Text name);

// These throw std::runtime_error if the type or the bytes are invalid.
[[nodiscard]] ValuePtr empty_value(Type type);
[[nodiscard]] ValuePtr small_value(Type type, Text packed);
void unpack(Text packed, Value& into);

}  // namespace store
