#include "optional_decorations.hpp"

#ifdef SYNOD_HAS_LEASES
#include <synod/decorations/leases.hpp>
#endif
#ifdef SYNOD_HAS_MASTER_LEASES
#include <synod/decorations/master_leases.hpp>
#endif
#ifdef SYNOD_HAS_MEMBERSHIP
#include <synod/decorations/membership.hpp>
#endif
#ifdef SYNOD_HAS_WINDOW
#include <synod/decorations/window.hpp>
#endif

namespace calculator {

std::vector<std::unique_ptr<synod::Component>> make_components() {
  std::vector<std::unique_ptr<synod::Component>> components;
#ifdef SYNOD_HAS_MEMBERSHIP
  components.push_back(std::make_unique<synod::Membership>());
#endif
#ifdef SYNOD_HAS_WINDOW
  components.push_back(std::make_unique<synod::Window>());
#endif
#ifdef SYNOD_HAS_LEASES
  components.push_back(std::make_unique<synod::Leases>());
#endif
  return components;
}

#ifdef SYNOD_HAS_MASTER_LEASES
void set_lease(synod::DecorationList& decorations, synod::Duration duration) {
  synod::set_options<synod::MasterLeases>(decorations, {.duration = duration});
}
#else
void set_lease(synod::DecorationList&, synod::Duration) {}
#endif

#ifdef SYNOD_HAS_WINDOW
void set_window(synod::DecorationList& decorations, std::uint64_t rounds) {
  synod::set_options<synod::WindowControl>(decorations, {.initial = rounds});
}
#else
void set_window(synod::DecorationList&, std::uint64_t) {}
#endif

}  // namespace calculator
