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

}  // namespace synod::adapter
