// File: labelled_entry.hpp
//
// Finds the labels of stored entries (docs/formats/snapshot.md), and gives them to the entries of a
// migration. Not for applications.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <utility>

#include <synod/detail/old_data/label.hpp>
#include <synod/entry.hpp>
#include <synod/guarded_archive.hpp>

namespace synod::old_data {

// An entry as it was appended, but with the id that the node gave.
struct Unlabelled {
  Entry entry;
  Label label;
};

// A component's payload may end like a label, so the tag 0 says that there is one. The real tag
// then precedes the label. Requires: the entry is for the state or a component, and has no label.
inline void attach(Entry& entry, const Label& label) {
  if (entry.kind == EntryKind::kComponent) {
    Bytes bytes;
    ByteWriter out(bytes);
    out.raw(entry.payload.bytes());
    out.u32(std::exchange(entry.tag, 0));
    entry.payload = Payload::of(std::move(bytes));
  }
  entry.payload = with_label(entry.payload.bytes(), label);
}

// Empty unless it is a component's entry with a label.
[[nodiscard]] inline std::optional<Unlabelled> unlabelled_for_component(const Entry& entry) {
  if (entry.kind != EntryKind::kComponent || entry.tag != 0) return std::nullopt;
  const std::optional<Labelled> split = split_label(entry.payload.bytes());
  constexpr std::size_t kTagBytes = sizeof(std::uint32_t);
  if (!split.has_value() || split->payload.size() < kTagBytes) return std::nullopt;
  Unlabelled plain{entry, split->label};
  plain.entry.tag = static_cast<ComponentTag>(ByteReader(split->payload.last(kTagBytes)).u32());
  plain.entry.payload = entry.payload.slice(0, split->payload.size() - kTagBytes);
  return plain;
}

// As split_label(), for an entry of type E. A label is told from its entry by the bytes that cereal
// leaves over. Another format may take them for a part of the entry, so its entries have no label.
template <class E>
[[nodiscard]] std::optional<Labelled> split_label_of(std::span<const std::byte> bytes) {
  return UsesValueFormat<E> ? std::nullopt : split_label(bytes);
}

// Decodes the payload of an entry for the state, which may have a label. Empty if that fails.
template <class E>
[[nodiscard]] std::optional<E> decode_entry(std::span<const std::byte> bytes) {
  std::optional<E> entry(std::in_place);
  if (decode_value(bytes, *entry).empty()) return entry;
  const std::optional<Labelled> split = split_label_of<E>(bytes);
  if (split.has_value() && decode_value(split->payload, entry.emplace()).empty()) return entry;
  return std::nullopt;
}

}  // namespace synod::old_data
