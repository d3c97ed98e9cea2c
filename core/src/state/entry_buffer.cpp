#include <synod/detail/entry_buffer.hpp>

#include <cstddef>
#include <cstring>
#include <memory>
#include <utility>

#include <absl/base/config.h>

#include "state/block_pool.hpp"

namespace synod {
namespace {

constexpr std::size_t kKeptBufferBytesMax = 64u << 10;
// AddressSanitizer must see each block being freed.
#ifdef ABSL_HAVE_ADDRESS_SANITIZER
constexpr std::size_t kPoolBytesMax = 0;
#else
constexpr std::size_t kPoolBytesMax = 256u << 10;
#endif
// The rest of a block is for the counts of its owners.
constexpr std::size_t kPooledPayloadBytesMax = BlockPool::kBlockBytesMax - 128;
constexpr std::size_t kPooledPayloadBytesMin =
    9;  // Payload::copy_of() needs less for shorter ones.

// It has no destructor, so payloads can be freed and made while the thread or the program ends. A
// thread that never appends keeps nothing.
struct ThreadMemory {
  BlockPool pool{0};
  Bytes* spare = nullptr;  // Null while it is in use.
  enum class Life { kUnused, kOpen, kClosed } life = Life::kUnused;
};
constinit thread_local ThreadMemory t_memory;

struct MemoryKeeper {
  MemoryKeeper() { t_memory = {BlockPool(kPoolBytesMax), nullptr, ThreadMemory::Life::kOpen}; }
  ~MemoryKeeper() {
    t_memory.pool.close();
    delete std::exchange(t_memory.spare, nullptr);
    t_memory.life = ThreadMemory::Life::kClosed;
  }
  MemoryKeeper(const MemoryKeeper&) = delete;
  MemoryKeeper& operator=(const MemoryKeeper&) = delete;
};

[[gnu::noinline]] Bytes* new_entry_buffer() {
  if (t_memory.life == ThreadMemory::Life::kUnused) {
    thread_local const MemoryKeeper keeper;
  }
  return new Bytes;
}

// Allocates the counts of a shared_ptr, and room for a payload behind them.
template <class Counts>
struct PayloadAllocator {
  using value_type = Counts;

  PayloadAllocator(std::size_t size, std::byte** room) : payload_bytes(size), payload(room) {}
  template <class Other>
  explicit(false) PayloadAllocator(const PayloadAllocator<Other>& other)
      : payload_bytes(other.payload_bytes), payload(other.payload) {}

  [[nodiscard]] Counts* allocate(std::size_t count) const {
    static_assert(sizeof(Counts) + kPooledPayloadBytesMax <= BlockPool::kBlockBytesMax);
    void* const block = t_memory.pool.take(count * sizeof(Counts) + payload_bytes);
    *payload = static_cast<std::byte*>(block) + count * sizeof(Counts);
    return static_cast<Counts*>(block);
  }
  void deallocate(Counts* block, std::size_t count) const {
    t_memory.pool.give(block, count * sizeof(Counts) + payload_bytes);
  }
  template <class Other>
  bool operator==(const PayloadAllocator<Other>& other) const {
    return payload_bytes == other.payload_bytes;
  }

  std::size_t payload_bytes;
  std::byte** payload;  // Gets the room. Only allocate() may use it.
};

}  // namespace

EntryBuffer::EntryBuffer() : bytes_(std::exchange(t_memory.spare, nullptr)) {
  if (bytes_ == nullptr) bytes_ = new_entry_buffer();
}

EntryBuffer::~EntryBuffer() {
  const bool is_kept = t_memory.life == ThreadMemory::Life::kOpen && t_memory.spare == nullptr &&
                       bytes_->capacity() <= kKeptBufferBytesMax;
  if (!is_kept) {
    delete bytes_;
    return;
  }
  bytes_->clear();
  t_memory.spare = bytes_;
}

[[gnu::flatten]] Payload EntryBuffer::take_payload() {
  Bytes& bytes = *bytes_;
  const std::size_t size = bytes.size();
  if (size >= kPooledPayloadBytesMin && size <= kPooledPayloadBytesMax) {
    std::byte* room = nullptr;
    auto owner = std::allocate_shared<char>(PayloadAllocator<char>(size, &room));
    std::memcpy(room, bytes.data(), size);
    return {std::move(owner), {room, size}};
  }
  // No limit of the node counts a payload's unused capacity.
  const bool is_tight = bytes.capacity() - size <= size / 16;
  return bytes.capacity() > kKeptBufferBytesMax && is_tight ? Payload::of(std::move(bytes))
                                                            : Payload::copy_of(bytes);
}

}  // namespace synod
