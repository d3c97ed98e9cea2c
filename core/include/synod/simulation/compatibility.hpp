// File: compatibility.hpp
//
// Tests whether two releases of a state can share a cluster: docs/how-to/change-state.md.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/detail/value_text.hpp>

namespace synod::simulation {

namespace compatibility_detail {
using MakeState = std::unique_ptr<StateMachine> (*)();
using MakeEntry = std::function<Entry(Prng&, std::string& text)>;

template <class S>
std::unique_ptr<StateMachine> make_state() {
  return std::make_unique<StateAdapter<S>>(std::make_unique<S>());
}
std::string compare(MakeState make_old, MakeState make_new, const MakeEntry& make_entry,
                    std::uint64_t count);
}  // namespace compatibility_detail

// Runs both releases at the old one's version, on the entries that this version allows. After each
// entry it compares their outcomes, snapshots, digests, members and windows. Returns the first
// difference; empty if there is none.
template <State Old, State New>
[[nodiscard]] std::string find_incompatibility(std::function<typename New::Entry(Prng&)> entries,
                                               std::uint64_t count = 1000) {
  using namespace compatibility_detail;
  const auto make_entry = [&entries](Prng& prng, std::string& text) {
    const typename New::Entry typed = entries(prng);
    text = text_of(typed);
    Bytes bytes;
    write_value(typed, bytes);
    return Entry{.id = {},
                 .kind = EntryKind::kState,
                 .tag = version_needed_by<New>(typed),
                 .payload = Payload::of(bytes)};
  };
  return compare(make_state<Old>, make_state<New>, make_entry, count);
}

}  // namespace synod::simulation
