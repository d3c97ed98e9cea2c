// File: disk_rehearsal.hpp
//
// Runs one seed with the user's state on disk. The simulator compares each node's database with a
// copy that never crashes, so the user's rules need only be asked of that copy.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include <synod/detail/disk_state.hpp>
#include <synod/simulation/check_options.hpp>
#include <synod/simulation/detail/check_seeds.hpp>
#include <synod/simulation/detail/checked_entries.hpp>
#include <synod/simulation/detail/notify_check.hpp>
#include <synod/state_source.hpp>

namespace synod::simulation {

// CheckOptions without the state's type. A rule that the user has not given is null.
struct DiskCheck {
  std::function<std::unique_ptr<DiskStateType>()> type;
  std::function<std::unique_ptr<Database>(const std::string& directory)> database;
  std::function<Entry(Prng&, Checker&)> entry;
  std::function<std::string(const Entry&)> describe_entry;
  std::function<std::string(const Payload&)> describe_outcome;
  std::function<Complaint(const DiskReading&)> invariant = nullptr;
  std::function<std::string(const DiskReading&)> read = nullptr;
  // These two are the sides of one NotifyCheck.
  std::shared_ptr<TopicListener> listener = nullptr;
  std::function<Complaint(const DiskReading&)> missed_query = nullptr;
};

[[nodiscard]] std::unique_ptr<StateObserver> make_disk_rehearsal(DiskCheck check,
                                                                 std::uint64_t seed);

// `options` must outlive the result. So must `newest`, which gets the mirror of each state.
template <OnDisk S>
[[nodiscard]] DiskCheck disk_check_of(const CheckOptions<S>& options, StateSource& newest) {
  using View = S::Database::View;
  constexpr auto kStateOf = [](const DiskReading& at) -> const S& {
    return *static_cast<const StateAdapter<S>&>(at.state).state();
  };
  StateMaker<S> make = options.state;
  if constexpr (std::is_default_constructible_v<S>) {
    if (!make) make = arguments().maker<S>();
  }
  DiskCheck check{
      .type =
          [make, &newest] {
            auto type = std::make_unique<DiskState<S>>(make);
            newest = StateSource::held_by<S>(type->mirror());
            return type;
          },
      .database = options.database,
      .entry = [&options](Prng& prng,
                          Checker& checker) { return next_entry(options.entries, prng, checker); },
      .describe_entry = describe_entry<S>,
      .describe_outcome =
          [](const Payload& bytes) {
            const auto outcome = StateAdapter<S>::decode_outcome(bytes);
            return outcome.has_value() ? text_of(*outcome) : hexadecimal(bytes.bytes());
          }};
  if (options.invariant) {
    check.invariant = [&options, kStateOf](const DiskReading& at) {
      return options.invariant(kStateOf(at), static_cast<View&>(at.view));
    };
  }
  if (options.read) {
    check.read = [&options, kStateOf](const DiskReading& at) {
      return options.read(kStateOf(at), static_cast<View&>(at.view), at.round.value());
    };
  }
  const auto waiting = std::make_shared<NotifyCheck<S>>(options.queries);
  check.listener = waiting;
  check.missed_query = [waiting](const DiskReading& at) {
    return waiting->after_round(static_cast<const StateAdapter<S>&>(at.state),
                                static_cast<View&>(at.view));
  };
  return check;
}

}  // namespace synod::simulation
