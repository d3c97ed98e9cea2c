// All that one call of a script keeps outside Lua's heap.
#pragma once

#include <map>

#include "store/commands/command.hpp"
#include "store/scripts/library.hpp"

namespace store::scripts {

// What a script can set through cjson's functions.
struct JsonSettings {
  int converts_sparse = 0, sparse_ratio = 2, sparse_safe = 10;
  int encode_depth = kDepthMax, decode_depth = kDepthMax;
  int digits = 14;
  int keeps_buffer = 1;
  int encodes_invalid = 0;  // For NaN and infinity. 0: an error, 1: their names, 2: null.
  int decodes_invalid = 1;
};

struct Run {
  Call& call;
  bool may_write;
  bool refuses_growth;                   // The memory is full, and the script has not written yet.
  Protocol protocol = Protocol::kResp2;  // Of the replies that the script gets.
  std::vector<Text> words = {};          // Of the command that it calls,
  std::string reply = {};                // and the reply to that.
  std::optional<std::uint64_t> random_state = {};
  std::map<const void*, int> object_numbers = {};  // For tostring.
  JsonSettings json = {};
  lua_Debug failed_at = {};
};
inline constinit thread_local Run* running = nullptr;

// Runs the command in `run.words`, and sets `run.reply`. Throws only at a limit, or NeedsSweep.
void run_command(Run& run);
[[nodiscard]] bool is_known_command(Text name);

// Pushes the first reply as a Lua value, and removes it from `replies`.
void push_reply(lua_State* lua, Text& replies);
// Pushes a table such as {err = "ERR text"}.
void push_error(lua_State* lua, Text text);
// Pops a script's result, and writes it as the reply to the call.
void write_result(lua_State* lua, Run& run);

}  // namespace store::scripts
