#include "store/scripts/heap.hpp"

#include <sys/mman.h>

#include <cstdint>
#include <cstring>
#include <stdexcept>

namespace store::scripts {
namespace {

// Lua hashes the low 32 bits of an address, for example when a table is the key in another.
constexpr std::size_t kHeapAlignment = std::size_t{1} << 32;
constexpr std::size_t kResidentBytes = 4u << 20;

std::size_t padded(std::size_t bytes) { return (bytes + 7) / 8 * 8; }

// It asks for one aligned address after the other. Reserving 4 GiB instead would exceed many limits
// of the address space.
char* map_aligned() {
  std::uintptr_t wanted = 0;
  for (std::uintptr_t tries = 0; tries < 1024; ++tries) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): it is only a hint.
    void* const found = mmap(reinterpret_cast<void*>(wanted), kHeapBytesMax, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (found == MAP_FAILED) break;
    const auto address = reinterpret_cast<std::uintptr_t>(found);
    if (address % kHeapAlignment == 0) return static_cast<char*>(found);
    munmap(found, kHeapBytesMax);
    wanted = (address / kHeapAlignment - tries) * kHeapAlignment;
  }
  throw std::runtime_error("cannot map 512 MiB for scripts: raise `ulimit -v`, or LimitAS");
}

}  // namespace

Heap::Heap() : begin_(map_aligned()) {}

Heap::~Heap() { munmap(begin_, kHeapBytesMax); }

void* Heap::resize(void* block, std::size_t old_bytes, std::size_t bytes) {
  if (bytes <= old_bytes) return bytes > 0 ? block : nullptr;
  const bool is_last = block != nullptr && static_cast<char*>(block) + padded(old_bytes) == end();
  const std::size_t offset = is_last ? used_ - padded(old_bytes) : used_;
  if (bytes > bytes_max_ - offset) {
    throw Error{"ERR the script needs more than " + std::to_string(bytes_max_ >> 20) +
                    " MiB of memory: do less at a time, or join strings with table.concat",
                true};
  }
  used_ = offset + padded(bytes);
  if (!is_last && old_bytes > 0) std::memcpy(begin_ + offset, block, old_bytes);
  return begin_ + offset;
}

void Heap::restore(Text copy, std::size_t bytes_max) {
  used_ = copy.copy(begin_, kHeapBytes);
  bytes_max_ = bytes_max;
}

void Heap::clear() {
  if (used_ > kResidentBytes) {
    madvise(begin_ + kResidentBytes, used_ - kResidentBytes, MADV_DONTNEED);
  }
  used_ = 0;
}

}  // namespace store::scripts
