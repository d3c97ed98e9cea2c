#include "base/thread_blocks.hpp"

#include <utility>

#ifdef __has_feature
#if __has_feature(address_sanitizer)
#define SYNOD_SANITIZES_ADDRESSES
#endif
#endif

namespace synod::thread_blocks {
namespace {

// AddressSanitizer must see each block being freed.
#if defined(__SANITIZE_ADDRESS__) || defined(SYNOD_SANITIZES_ADDRESSES)
constexpr std::size_t kPoolBytesMax = 0;
#else
constexpr std::size_t kPoolBytesMax = 1u << 20;
#endif

constinit thread_local bool was_opened = false;

struct PoolKeeper {
  PoolKeeper() { pool = BlockPool(kPoolBytesMax); }
  ~PoolKeeper() { pool.close(); }
  PoolKeeper(const PoolKeeper&) = delete;
  PoolKeeper& operator=(const PoolKeeper&) = delete;
};

}  // namespace

constinit thread_local BlockPool pool(0);

void* take_new(std::size_t bytes) {
  if (!std::exchange(was_opened, true)) {
    thread_local const PoolKeeper keeper;
  }
  return pool.take(bytes);
}

}  // namespace synod::thread_blocks
