// Counts the work and the memory of the script that runs on this thread. At a limit, it throws an
// Error through Lua's frames, and the interpreter is unusable until its heap is restored.
#pragma once

#include <lua5.1/lua.hpp>

#include "store/keys/work.hpp"
#include "store/scripts/heap.hpp"

namespace store::scripts {

struct Meter {
  Work* work = nullptr;
  Heap* heap = nullptr;
  const void* read_only_end = nullptr;  // The tables before it belong to the libraries.
  std::size_t source_bytes = 0;         // Of all compiled code.
  std::uint64_t longest_chain = 0;      // In any hash table.
  const void* changing_table = nullptr;
};
inline constinit thread_local Meter meter;

inline void spend(std::uint64_t work) { meter.work->spend(work); }
// Like Heap::resize.
[[nodiscard]] void* allocate(void* block, std::size_t old_bytes, std::size_t bytes);

// An interpreter without libraries, in the meter's heap.
[[nodiscard]] lua_State* new_metered_state();
// Pushes the compiled function or an error message, and returns which. Refuses bytecode.
[[nodiscard]] bool load_source(lua_State* lua, Text source, const char* name);
// Raises a Lua error if the table belongs to the libraries.
void check_writable(lua_State* lua, const void* table);

}  // namespace store::scripts
