// File: check_seeds.hpp
//
// The part of a check that does not depend on the state: it runs seeds until one fails, and reports
// that one. Users include synod/simulation/check.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <source_location>
#include <string>

#include <synod/simulation/check_result.hpp>
#include <synod/simulation/cluster.hpp>
#include <synod/simulation/observer.hpp>

namespace synod::simulation {

// Observes the states of one seed.
class StateObserver : public Observer {
 public:
  [[nodiscard]] virtual StateCounts compared() const = 0;
  // Replays this seed's log on a new state, and returns the first difference. Only after a seed
  // that found nothing.
  [[nodiscard]] virtual std::optional<std::string> replay_log() = 0;
  // Whether the checker found a violation. Call it only while the seed runs.
  [[nodiscard]] bool is_broken() const { return !checker().ok(); }
};
using MakeStateObserver = std::function<std::unique_ptr<StateObserver>(std::uint64_t seed)>;

// Runs `seeds` seeds from options.seed on. The environment overrides this: SYNOD_SEED=17 runs only
// that seed and traces it to standard error; SYNOD_SEEDS=10000 sets the number of seeds.
[[nodiscard]] CheckResult check_seeds(SimulationOptions options, std::uint64_t seeds,
                                      const MakeStateObserver& make_observer,
                                      const std::source_location& where,
                                      bool shows_progress = false);

// The result of a check whose options are wrong.
[[nodiscard]] CheckResult refused_check(const char* why);

// "Suite.Name" if `function` is the body of a GoogleTest case, else empty.
[[nodiscard]] std::string test_name_of(std::string_view function);

}  // namespace synod::simulation
