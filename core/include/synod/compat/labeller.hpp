// File: labeller.hpp
//
// Adds labels to entries and removes them (docs/formats/snapshot.md). Not for applications.
#pragma once

#include <cstdint>
#include <optional>

#include <synod/compat/stored.hpp>
#include <synod/entry.hpp>

namespace synod::compat {

// An entry as it was appended, but with the id that the node gave.
struct Unlabelled {
  Entry entry;
  Label label;
};

// Whether the entry is for the state or for a component.
[[nodiscard]] inline bool can_have_label(const Entry& entry) {
  return entry.kind == EntryKind::kState ||
         (entry.kind == EntryKind::kComponent && !entry.is_upgrade());
}

// A component's payload may end like a label, so the tag 0 says that there is one. The real tag
// then precedes the label. Requires: can_have_label(entry), and it has none.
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

// What only the adapter of a typed state knows about labels. Call it on the node's thread.
class Labeller {
 public:
  virtual ~Labeller() = default;

  // False if the state is certainly not one of release 0.1.
  [[nodiscard]] virtual bool may_be_old() const = 0;
  // Whether the entry's id, which a decoration chose, belongs in a label.
  [[nodiscard]] virtual bool needs_label(const Entry& entry) const = 0;
  // For an append that begins now. If `is_fresh`, the entry expires before the cluster can forget
  // a repeat that overtakes it.
  [[nodiscard]] virtual Label label_for(const OldId& id, bool is_fresh) const = 0;
  // For an entry that the node has applied in `round`; 0: in an unknown round.
  [[nodiscard]] virtual bool may_have_expired(RoundNum round, const Label& label) const = 0;
  // Empty if the entry has no label.
  [[nodiscard]] virtual std::optional<Unlabelled> unlabelled(const Entry& entry) const = 0;
};

}  // namespace synod::compat
