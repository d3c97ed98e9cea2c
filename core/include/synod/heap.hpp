// File: heap.hpp
//
// Tunes the heap of the whole process for a busy node. A plain Node leaves that to your program.
#pragma once

namespace synod {

// Lets glibc keep up to 32 MiB of free memory in each arena, instead of returning it to the system.
// A node frees and allocates entries in bursts, so this spares it page faults. serve() calls it. It
// has no effect if the program sets its own thresholds with mallopt(). Any thread may call it.
void keep_heap_warm();

}  // namespace synod
