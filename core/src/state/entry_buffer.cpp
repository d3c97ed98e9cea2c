#include <synod/detail/entry_buffer.hpp>

#include <cstddef>
#include <cstdint>
#include <utility>

namespace synod {
namespace {

constexpr std::size_t kKeptBufferBytesMax = 64u << 10;

// It has no destructor, so entries can be encoded while the thread or the program ends.
struct ThreadMemory {
  Bytes* spare = nullptr;  // Null while it is in use.
  enum class Life : std::uint8_t { kUnused, kOpen, kClosed } life = Life::kUnused;
};
constinit thread_local ThreadMemory t_memory;

struct MemoryKeeper {
  MemoryKeeper() { t_memory.life = ThreadMemory::Life::kOpen; }
  ~MemoryKeeper() {
    delete std::exchange(t_memory.spare, nullptr);
    t_memory.life = ThreadMemory::Life::kClosed;
  }
  MemoryKeeper(const MemoryKeeper&) = delete;
  MemoryKeeper& operator=(const MemoryKeeper&) = delete;
};

Bytes* new_entry_buffer() {
  if (t_memory.life == ThreadMemory::Life::kUnused) {
    thread_local const MemoryKeeper keeper;
  }
  return new Bytes;
}

Payload take_large_payload(Bytes& bytes, std::size_t size) {
  bytes.resize(size);
  // No limit of the node counts a payload's unused capacity.
  const bool is_tight = bytes.capacity() - size <= size / 16;
  return is_tight ? Payload::of(std::move(bytes)) : Payload::copy_of(bytes);
}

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
  t_memory.spare = bytes_;
}

Payload EntryBuffer::take_payload(std::size_t size) {
  return size > kKeptBufferBytesMax ? take_large_payload(*bytes_, size)
                                    : Payload::copy_of(std::span(*bytes_).first(size));
}

}  // namespace synod
