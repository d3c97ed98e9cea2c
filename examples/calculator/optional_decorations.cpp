// The components of the calculator's state. A build may lack any of them.
#include <memory>
#include <vector>

#include <synod/component.hpp>

#ifdef SYNOD_HAS_LEASES
#include <synod/decorations/leases.hpp>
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

}  // namespace calculator
