// File: own_ids.hpp
//
// Tells the entries of a program for release 0.1, which bring their own ids, from those of a later
// program whose entries happen to have an id() (ADR 56). Not for applications.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>

#include <synod/compat/stored.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/state.hpp>

namespace synod::compat {

// Every state of 0.1 is one, but so may be a later one.
template <class S>
concept MayBeOld = HasEntryId<typename S::Entry>;

// Whether the bytes are an entry whose id was made from `high` and `low`.
template <HasEntryId E>
[[nodiscard]] bool decodes_to_halves(std::span<const std::byte> bytes) {
  try {
    E entry{};
    return decode_value(bytes, entry).empty() && has_only_halves(entry.id());
  } catch (...) {
    return false;  // id() may refuse such an entry.
  }
}

// Whether the type's serialize() keeps the `high` or `low` of its id(). Only 0.1 had these, and
// only a trial can tell: does one of the entry's bytes come back as a part of them?
template <HasEntryId E>
[[nodiscard]] bool serialises_halves() {
  static const bool answer = [] {
    constexpr std::size_t kTrialsMax = 4096;
    Bytes bytes;
    if (!encode_value(E{}, bytes)) return false;
    for (std::byte& byte : std::span(bytes).first(std::min(bytes.size(), kTrialsMax))) {
      byte ^= std::byte{1};
      if (decodes_to_halves<E>(bytes)) return true;
      byte ^= std::byte{1};
    }
    return false;
  }();
  return answer;
}

// Whether the state is certainly one of 0.1. Release 0.2 refused a plain cluster_at().
template <class S>
[[nodiscard]] bool is_old() {
  if constexpr (MentionsClusterAt<S>) {
    return true;
  } else if constexpr (MayBeOld<S>) {
    return serialises_halves<typename S::Entry>();
  } else {
    return false;
  }
}

// Whether an entry of S with this id gets a label.
template <class S>
[[nodiscard]] bool needs_label(const EntryId& id) {
  return has_only_halves(id) || (!id.is_nil() && is_old<S>());
}

// The payload and the label of an entry of type E. Empty if it has no label.
template <class E>
[[nodiscard]] std::optional<Labelled> labelled(std::span<const std::byte> bytes) {
  const std::optional<Labelled> split = split_label(bytes);
  if (!split.has_value()) return std::nullopt;
  E whole{};
  return decode_value(bytes, whole).empty() ? std::nullopt : split;
}

}  // namespace synod::compat
