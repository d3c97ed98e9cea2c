#include <synod/compat/old_program.hpp>

#include <atomic>

namespace synod::compat {
namespace {

constinit std::atomic<bool> has_old_call = false;

}  // namespace

bool is_old_program() { return has_old_call.load(std::memory_order_relaxed); }

bool note_old_program() noexcept {
  has_old_call.store(true, std::memory_order_relaxed);
  return true;
}

}  // namespace synod::compat
