// Preloaded into g++, which maps the memory for its syntax trees by itself, and asks for no huge
// pages there.
#include <dlfcn.h>
#include <sys/mman.h>

#include <cstddef>

extern "C" void* mmap(void* wanted, std::size_t size, int protection, int flags, int file,
                      off_t offset) noexcept {
  static const auto kNext = reinterpret_cast<decltype(&mmap)>(dlsym(RTLD_NEXT, "mmap"));
  void* const pages = kNext(wanted, size, protection, flags, file, offset);
  if (pages != MAP_FAILED && (flags & MAP_ANONYMOUS) != 0) madvise(pages, size, MADV_HUGEPAGE);
  return pages;
}
