#include "tools/simulate/decorate.hpp"

#include <synod/decorations/recommended.hpp>
#ifdef SYNOD_HAS_CATCH_UP
#include <synod/decorations/catch_up.hpp>
#endif
#ifdef SYNOD_HAS_DELEGATION
#include <synod/decorations/delegation.hpp>
#endif
#ifdef SYNOD_HAS_HEARTBEATS
#include <synod/decorations/heartbeats.hpp>
#endif
#ifdef SYNOD_HAS_MEMBERSHIP
#include <synod/decorations/membership.hpp>
#endif
#ifdef SYNOD_HAS_SNAPSHOTS
#include <synod/decorations/snapshots.hpp>
#endif
#ifdef SYNOD_HAS_VERIFICATION
#include <synod/decorations/verification.hpp>
#endif
// Without delegation, the clerk's appends would take the lead when the simulator expects calm.
#if defined(SYNOD_HAS_DELEGATION) && defined(SYNOD_HAS_ENSURE_LEADERSHIP) && \
    defined(SYNOD_HAS_LEASES) && defined(SYNOD_HAS_WINDOW)
#define SYNOD_HAS_CLERK
#include "tools/simulate/clerk.hpp"
#endif

namespace synod::simulation::tool {

// Simulated entries are tiny, and runs are short. With their defaults, some decorations would never
// act.
std::vector<std::unique_ptr<Decoration>> decorate(NodeId node) {
  DecorationList decorations = choose_decorations({.with = "all"}).value();
  [[maybe_unused]] const bool is_even = node.value() % 2 == 0;
#ifdef SYNOD_HAS_CATCH_UP
  set_options<CatchUp>(decorations, {.range_rounds = is_even ? 2u : 8u});
#endif
#ifdef SYNOD_HAS_DELEGATION
  set_options<Delegation>(decorations,
                          {.window_bytes_max = is_even ? 16u : 4u << 20, .dissents = true});
#endif
#ifdef SYNOD_HAS_HEARTBEATS
  set_options<Heartbeats>(decorations,
                          {.interval = std::chrono::seconds(1),
                           .leader_interval = std::chrono::milliseconds(is_even ? 0 : 400)});
#endif
#ifdef SYNOD_HAS_SNAPSHOTS
  set_options<Snapshots>(decorations, {.entries = is_even ? 64u : 0u,
                                       .interval = std::chrono::seconds(3),
                                       .notice = std::chrono::milliseconds(100),
                                       .patience = std::chrono::seconds(2)});
#endif
#ifdef SYNOD_HAS_VERIFICATION
  set_options<Verification>(decorations, {.interval = std::chrono::seconds(1), .entries = 16});
#endif
#ifdef SYNOD_HAS_CLERK
  decorations.insert(decorations.begin(), std::make_unique<Clerk>(decorations));
#endif
  return decorations;
}

std::vector<std::unique_ptr<Component>> make_components() {
  std::vector<std::unique_ptr<Component>> components;
#ifdef SYNOD_HAS_CLERK
  components.push_back(std::make_unique<Leases>());
  components.push_back(std::make_unique<Window>());
#endif
#ifdef SYNOD_HAS_MEMBERSHIP
  components.push_back(std::make_unique<Membership>());
#endif
  return components;
}

}  // namespace synod::simulation::tool
