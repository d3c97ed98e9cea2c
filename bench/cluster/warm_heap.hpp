// Gives the benchmarks the heap that serve() has.
#pragma once

#if __has_include(<synod/heap.hpp>)
#include <synod/heap.hpp>
#endif

namespace synod::bench {

// bench/against compiles this with releases that lack the header. Their nodes do it by themselves.
inline void warm_heap() {
#if __has_include(<synod/heap.hpp>)
  keep_heap_warm();
#endif
}

}  // namespace synod::bench
