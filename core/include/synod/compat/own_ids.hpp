// File: own_ids.hpp
//
// Tells the entries of a program for release 0.1, which bring their own ids, from those of a later
// program whose entries happen to have an id() (ADR 56). Not for applications.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>

#include <synod/compat/labeller.hpp>
#include <synod/compat/old_component.hpp>
#include <synod/compat/old_program.hpp>
#include <synod/compat/stored.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/state.hpp>

namespace synod::compat {

// A label is told from its entry by the bytes that cereal leaves over. Another format may take them
// for a part of the entry, so its entries never get a label, and none is looked for.
template <class E>
concept TakesLabels = !UsesValueFormat<E>;

// Every state of 0.1 is one, but so may be a later one.
template <class S>
concept MayBeOld = HasEntryId<typename S::Entry> && TakesLabels<typename S::Entry>;

// Whether the state is certainly one of 0.1. Release 0.2 refused a plain cluster_at(), and
// components without a base.
template <class S>
[[nodiscard]] bool is_old() {
  return MentionsClusterAt<S> || HasOldComponents<S> || (MayBeOld<S> && is_old_program());
}

SYNOD_OLD_NAMES_BEGIN
// Whether the serialised entry holds its id as `high` and `low`, which only 0.1 had.
template <HasEntryId E>
[[nodiscard]] bool serialises_halves(const EntryId& id, std::span<const std::byte> bytes) {
  if ((id.high | id.low) == 0) return false;
  // Unless the id is in the bytes, a copy may lack what its id() needs.
  Bytes low;
  ByteWriter(low).u64(halves_of(id).low);
  if (std::ranges::search(bytes, low).empty()) return false;
  try {
    E copy{};
    return decode_value(bytes, copy).empty() && EntryId(copy.id()).goes_by_halves();
  } catch (...) {
    return false;
  }
}
SYNOD_OLD_NAMES_END

// Whether the entry of S with this id and these bytes gets a label.
template <class S>
[[nodiscard]] bool needs_label(const EntryId& id,
                               [[maybe_unused]] std::span<const std::byte> bytes) {
  if (id.is_nil() || !TakesLabels<EntryOf<S>>) return false;
  if (id.goes_by_halves() || is_old<S>()) return true;
  if constexpr (MayBeOld<S>) return serialises_halves<typename S::Entry>(id, bytes);
  return false;
}

// The payload and the label of an entry of type E. Empty if it has no label.
template <class E>
[[nodiscard]] std::optional<Labelled> labelled(std::span<const std::byte> bytes) {
  const std::optional<Labelled> split = split_label(bytes);
  if (!split.has_value() || !TakesLabels<E>) return std::nullopt;
  E whole{};
  return decode_value(bytes, whole).empty() ? std::nullopt : split;
}

// As Labeller::unlabelled(), for a state whose entries have the type E.
template <class E>
[[nodiscard]] std::optional<Unlabelled> unlabelled(const Entry& entry) {
  if (entry.kind != EntryKind::kState) return unlabelled_for_component(entry);
  const std::optional<Labelled> split = labelled<E>(entry.payload.bytes());
  if (!split.has_value()) return std::nullopt;
  Unlabelled plain{entry, split->label};
  plain.entry.payload = entry.payload.slice(0, split->payload.size());
  return plain;
}

}  // namespace synod::compat
