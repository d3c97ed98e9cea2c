// The commands that the state runs. To add one, write a function, and add a row at the end of its
// file. README.md says how to bring it into a running cluster.
#pragma once

#include <cstdlib>
#include <span>
#include <vector>

#include "store/batch.hpp"
#include "store/keys/database.hpp"
#include "store/resp/arguments.hpp"

namespace store {

// One run of a command.
struct Call : Arguments {
  Database& database;
  Reply reply;
  synod::Prng& prng;
  Answer& answer;
  Listener* listener;  // Null in a read.
  const Batch& batch;
};

enum class Effect : std::uint8_t {
  kReads,
  kWrites,
  kGrows,      // Writes, and is refused while the memory is full.
  kPublishes,  // Goes through the log, but leaves a gap for its reply.
};
using enum Effect;

// For COMMAND. A negative `last` counts from the end.
struct KeyPositions {
  int first = 1, last = 1, step = 1;
};
inline constexpr KeyPositions kNoFixedKeys{0, 0, 0};
inline constexpr KeyPositions kTwoKeys{1, 2, 1};
inline constexpr KeyPositions kOnlyKeys{1, -1, 1};

struct Command {
  Text name;
  int arity;  // The number of words, with the name. Negative: at least that many.
  Effect effect;
  void (*run)(Call&);
  KeyPositions keys = {};
};
using Commands = std::vector<Command>;

[[nodiscard]] inline bool has_arity(Words words, int arity) {
  return arity < 0 ? std::ssize(words) >= -arity : std::ssize(words) == arity;
}

[[nodiscard]] const Commands& all_commands();
// Null if there is none. The case of the name does not matter.
[[nodiscard]] const Command* find_command(Text name);

// Each comes from the file of its name.
Commands bit_commands();
Commands expiry_commands();
Commands hash_commands();
Commands key_commands();
Commands lcs_commands();
Commands list_commands();
Commands set_algebra_commands();
Commands set_commands();
Commands sort_commands();
Commands sorted_range_commands();
Commands sorted_set_commands();
Commands string_commands();

}  // namespace store
