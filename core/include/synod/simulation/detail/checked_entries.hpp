// File: checked_entries.hpp
//
// The entries of a user's state, as simulated clients append them and as a trace shows them.
#pragma once

#include <algorithm>
#include <string>

#include <synod/detail/state_adapter.hpp>
#include <synod/replica.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/detail/check_functions.hpp>

namespace synod::simulation {

// The server, or one of the users "ann" and "bob".
[[nodiscard]] inline Caller draw_caller(Prng& prng) {
  if (prng.chance(0.3)) return Caller::server();
  return Caller::client(prng.chance(0.5) ? "ann" : "bob");
}

// Tells `checker` if there is no such entry.
template <class S>
[[nodiscard]] Entry next_entry(const EntrySource<S>& source, Prng& prng, Checker& checker) {
  Entry entry;
  entry.kind = EntryKind::kState;
  Bytes bytes;
  bool encoded = false;
  StateVersion of_fields = 0;
  const std::string failure = adapter::caught(".entries", [&] {
    const typename S::Entry typed = source(prng);
    encoded =
        adapter::caught("serialize()", [&] { of_fields = write_value(typed, bytes); }).empty();
    entry.tag = std::max(of_fields, version_needed_by<S>(typed));
  });
  if (!failure.empty()) checker.violation("S4", failure);
  if (failure.empty() && !encoded)
    checker.violation("S4", "an entry that .entries made does not serialise");
  if (of_fields > versions_of<S>().newest.state) {
    checker.violation("S4", "an entry has a field that was added in version " +
                                std::to_string(of_fields) + ": raise kVersion");
  }
  entry.payload = Payload::copy_of(bytes);
  if constexpr (AsksForCallers<S>) entry.enclose(draw_caller(prng));
  return entry;
}

template <class S>
[[nodiscard]] std::string describe_entry(const Entry& entry) {
  typename S::Entry typed{};
  if (entry.is_upgrade()) return synod::describe(entry);
  const bool is_own = entry.kind == EntryKind::kState;
  if (is_own && decode_value(entry.content(), typed).empty()) return text_of(typed);
  return is_own ? hexadecimal(entry.payload.bytes()) : "an entry that is not the state's";
}

}  // namespace synod::simulation
