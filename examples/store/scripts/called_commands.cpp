// The commands that a script calls.
#include <algorithm>

#include "store/scripts/interpreter.hpp"
#include "store/scripts/run.hpp"

namespace store::scripts {
namespace {

constexpr Text kWrongArity = "ERR Wrong number of args calling Redis command from script";
constexpr Text kUnknownInScript = "ERR Unknown Redis command called from script";

// They wait, run scripts, or concern one connection or one node.
constexpr Text kNotInScripts[] = {
    "acl",      "auth",       "blmove",    "blpop",        "brpop",      "brpoplpush",
    "bzpopmax", "bzpopmin",   "client",    "cluster",      "command",    "config",
    "debug",    "discard",    "eval",      "eval_ro",      "evalsha",    "evalsha_ro",
    "exec",     "hello",      "info",      "multi",        "psubscribe", "punsubscribe",
    "quit",     "readonly",   "readwrite", "reset",        "role",       "script",
    "sentinel", "ssubscribe", "subscribe", "sunsubscribe", "synod",      "unsubscribe",
    "unwatch",  "wait",       "watch"};
static_assert(std::ranges::is_sorted(kNotInScripts));

void echo_word(Call& call) { call.reply.string(call[1]); }

void answer_ping(Call& call) {
  call.check_arity(call.left() <= 1);
  call.left() > 0 ? echo_word(call) : call.reply.status("PONG");
}

// Outside scripts, the client's node answers these.
constexpr Command kOnlyInScripts[] = {{"echo", 2, kReads, echo_word},
                                      {"ping", -1, kReads, answer_ping}};

std::string command_name(Text word) { return lower(word.substr(0, 32)); }
bool is_refused(Text name) { return std::ranges::binary_search(kNotInScripts, name); }

// Null if there is none. A node must not run a command that an older node lacks.
const Command* known_command(Text name) {
  const Command* command = std::ranges::find(kOnlyInScripts, name, &Command::name);
  if (command == std::end(kOnlyInScripts)) command = find_command(name);
  return command != nullptr && command->since <= running->call.version ? command : nullptr;
}

const Command& allowed_command(const Run& run) {
  const std::string name = command_name(run.words[0]);
  const Command* command = known_command(name);
  require(command == nullptr || has_arity(run.words, command->arity), kWrongArity);
  require(!is_refused(name), "ERR This Redis command is not allowed from script");
  require(command != nullptr, kUnknownInScript);
  require(run.may_write || command->effect == kReads,
          "ERR Write commands are not allowed from read-only scripts.");
  if (command->effect != kGrows) return *command;
  require(!run.refuses_growth, kMemoryIsFull);
  // The script may have written by now.
  if (has_no_reserve(run.call)) throw Error{std::string(kMemoryIsFull), run.call.version >= 2};
  return *command;
}

// A command checks its subcommands itself. In Redis, a script gets the errors for commands instead.
Text as_for_a_script(Text error) {
  if (error.starts_with("ERR unknown subcommand '")) return kUnknownInScript;
  const bool is_arity = error.starts_with("ERR wrong number of arguments for '");
  return is_arity && error.find('|') != Text::npos ? kWrongArity : error;
}

}  // namespace

bool is_known_command(Text name) {
  spend(kStep);
  return is_refused(command_name(name)) || known_command(command_name(name)) != nullptr;
}

bool has_no_reserve(const Call& call) {
  const std::uint64_t weight = call.database.weight();
  return weight > kReserveBytes && weight - kReserveBytes > call.batch.memory_max;
}

void run_command(Run& run) {
  Database& database = run.call.database;
  // Many commands leave it to their caller to count the words.
  spend(2 * kStep);
  for (const Text word : run.words) spend(kStep / 2 + word.size() / 2);
  const std::uint64_t weight_before = database.weight();
  run.reply.clear();
  try {
    const Command& command = allowed_command(run);
    // As in Redis, a script that has begun to write may finish, although the memory is full.
    if (command.effect == kWrites) run.refuses_growth = false;
    const std::size_t bytes_max = command.effect == kReads ? kReplyBytesMax : Text::npos;
    Call call = run.call.nested(run.words, Reply(run.reply, run.protocol, bytes_max));
    command.run(call);
  } catch (const Error& error) {
    if (error.is_limit) throw;
    spend(20 * kStep + run.reply.size() / 2);
    run.reply.clear();
    Reply(run.reply, run.protocol).error(as_for_a_script(error.text));
  }
  database.release();
  database.pay_for_undo();
  spend(run.reply.size() / 2 + (std::max(database.weight(), weight_before) - weight_before));
}

}  // namespace store::scripts
