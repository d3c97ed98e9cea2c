// The commands that the state runs. To add one, write a function, and add a row at the end of its
// file. README.md says how to bring it into a running cluster.
#pragma once

#include <cstdlib>
#include <span>
#include <vector>

#include <synod/version.hpp>

#include "store/batch.hpp"
#include "store/keys/edit.hpp"
#include "store/presence/presence.hpp"
#include "store/resp/arguments.hpp"

namespace store {

inline constexpr Text kMemoryIsFull = "OOM command not allowed when used memory > 'maxmemory'.";

// One run of a command.
struct Call : Arguments {
  Database& database;
  Reply reply;
  synod::Prng& prng;
  Answer& answer;
  Listener* listener;  // Null in a read.
  const Batch& batch;
  // The cluster's. At version 0, each command must do exactly what it does in Synod 0.2.
  synod::StateVersion version = 1;
  bool is_nested = false;                         // A script has called it.
  bool is_in_transaction = batch.is_transaction;  // A pipeline may hold transactions too.
  const Audience* audience = nullptr;
  Taken* taken = nullptr;             // If set, a blocking command notes here what it pops.
  std::optional<Text> turn = {};      // While the state serves a waiter: the key that has changed.
  std::uint64_t script_work_max = 0;  // From version 2 on.

  // Whether a blocking command waits if it finds nothing.
  [[nodiscard]] bool may_wait() const { return !is_in_transaction && !is_nested; }
  // A command that this one calls.
  [[nodiscard]] Call nested(Words words, Reply inner) const {
    return {Arguments(words),  database, inner, prng, answer, listener, batch, version, true,
            is_in_transaction, audience};
  }
};

enum class Effect : std::uint8_t {
  kReads,
  kWrites,
  kGrows,      // Writes, and is refused while the memory is full.
  kPublishes,  // Goes through the log. At version 0, it leaves a gap for its reply.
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
  synod::StateVersion since = 0;  // A cluster of a lower version refuses it.
};
using Commands = std::vector<Command>;

[[nodiscard]] inline bool has_arity(Words words, int arity) {
  return arity < 0 ? std::ssize(words) >= -arity : std::ssize(words) == arity;
}

// Whether an answer has a gap for the request. Null stands for a request that only concerns the
// node. The node answers SELECT, so that it knows what the connection has selected, also in a
// repeat.
[[nodiscard]] inline bool has_gap(const Command* command) {
  return command == nullptr || command->effect == kPublishes || command->name == "select";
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
