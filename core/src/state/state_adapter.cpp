#include <synod/detail/state_adapter.hpp>

#include <exception>

namespace synod::adapter {

std::string thrown_by(const char* where) {
  try {
    throw;
  } catch (const std::exception& failure) {
    return std::string(where) + " threw: " + failure.what();
  } catch (...) {
    return std::string(where) + " threw";
  }
}

std::string came_too_early(StateVersion needs, StateVersion has) {
  return "the entry needs version " + std::to_string(needs) +
         " of the state, but a node with an older program appended it at version " +
         std::to_string(has) + ": see docs/how-to/upgrade.md";
}

}  // namespace synod::adapter
