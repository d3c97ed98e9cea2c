#include <synod/detail/outcomes/outcome_hash.hpp>

#include <cstddef>

namespace synod::adapter {

Bytes& buffer_for_outcome() {
  thread_local Bytes buffer;
  buffer.clear();
  return buffer;
}

std::uint64_t hash_buffered_outcome(Bytes& buffer) {
  constexpr std::size_t kKeptBytesMax = 64 << 10;
  const std::uint64_t hash = hash_of_outcome(buffer);
  if (buffer.capacity() > kKeptBytesMax) buffer = Bytes();
  return hash;
}

}  // namespace synod::adapter
