#include "store/scripts/heap.hpp"

#include <sys/mman.h>

#include <cerrno>
#include <cstring>
#include <system_error>

namespace store::scripts {
namespace {

// Lua hashes the low 32 bits of an address, for example when a table is the key in another.
constexpr std::size_t kHeapAlignment = std::size_t{1} << 32;
constexpr std::size_t kMappedBytes = kHeapAlignment + kHeapBytes;  // Addresses, not memory.
constexpr std::size_t kResidentBytes = 4u << 20;

std::size_t padded(std::size_t bytes) { return (bytes + 7) / 8 * 8; }

}  // namespace

Heap::Heap()
    : mapping_(mmap(nullptr, kMappedBytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)) {
  if (mapping_ != MAP_FAILED) {
    const std::size_t gap = -reinterpret_cast<std::uintptr_t>(mapping_) % kHeapAlignment;
    begin_ = static_cast<char*>(mapping_) + gap;
    if (mprotect(begin_, kHeapBytes, PROT_READ | PROT_WRITE) == 0) return;
    munmap(mapping_, kMappedBytes);
  }
  throw std::system_error(errno, std::generic_category(), "cannot map the heap for scripts");
}

Heap::~Heap() { munmap(mapping_, kMappedBytes); }

void* Heap::resize(void* block, std::size_t old_bytes, std::size_t bytes) {
  if (bytes <= old_bytes) return bytes > 0 ? block : nullptr;
  const bool is_last = block != nullptr && static_cast<char*>(block) + padded(old_bytes) == end();
  const std::size_t offset = is_last ? used_ - padded(old_bytes) : used_;
  static_assert(kHeapBytes == 128u << 20);
  if (bytes > kHeapBytes - offset) {
    throw Error{"ERR the script needs more than 128 MiB of memory: do less at a time", true};
  }
  used_ = offset + padded(bytes);
  if (!is_last && old_bytes > 0) std::memcpy(begin_ + offset, block, old_bytes);
  return begin_ + offset;
}

void Heap::restore(Text copy) { used_ = copy.copy(begin_, kHeapBytes); }

void Heap::clear() {
  if (used_ > kResidentBytes) {
    madvise(begin_ + kResidentBytes, used_ - kResidentBytes, MADV_DONTNEED);
  }
  used_ = 0;
}

}  // namespace store::scripts
