#include "store/commands/script_commands.hpp"

#include "store/scripts/interpreter.hpp"

namespace store {
namespace {

using scripts::KeepsSelection;

// The text is valid until SCRIPT FLUSH.
std::optional<Text> stored_script(Database& database, Text sha) {
  if (sha.size() != scripts::kShaBytes) return std::nullopt;  // ScriptLimit has keys there too.
  const KeepsSelection selection(database);
  database.select(kScriptDatabase);
  return database.string(sha);
}

// A client may need a new script to free memory, so scripts may exceed --max-memory.
bool store_script(Call& call, Text sha, Text source) {
  if (scripts::has_no_reserve(call)) return false;
  const KeepsSelection selection(call.database);
  call.database.select(kScriptDatabase);
  call.database.put_string(sha, source);
  return true;
}

Words take_script_keys(Call& call) {
  const std::int64_t count = call.integer();
  require(count <= std::ssize(call.rest()),
          "ERR Number of keys can't be greater than number of args");
  require(count >= 0, "ERR Number of keys can't be negative");
  return call.next(count);
}

struct Loaded {
  const scripts::Script& script;
  bool is_stored;
};

Loaded load_script(Call& call, Text source, bool stores) {
  call.database.work().spend(2 * source.size());
  const std::string sha = scripts::sha1_of(source);
  const bool is_stored = stored_script(call.database, sha).has_value();
  const scripts::Script& script = scripts::compile(sha, source, call.database.work(), is_stored);
  return {script, is_stored || (stores && store_script(call, sha, source))};
}

// EVAL_RO does not go through the log, so it cannot store its script.
template <bool kMayWrite>
void eval(Call& call) {
  const Text source = call.next();
  const Words keys = take_script_keys(call);
  scripts::run(load_script(call, source, kMayWrite).script, call, keys, kMayWrite);
}

template <bool kMayWrite>
void evalsha(Call& call) {
  constexpr Text kNoScript = "NOSCRIPT No matching script. Please use EVAL.";
  require(call[1].size() == scripts::kShaBytes, kNoScript);
  const std::string sha = lower(call.next());
  const Words keys = take_script_keys(call);
  const std::optional<Text> source = stored_script(call.database, sha);
  require(source.has_value(), kNoScript);
  scripts::run(scripts::compile(sha, *source, call.database.work(), true), call, keys, kMayWrite);
}

void script_load(Call& call) {
  const Loaded loaded = load_script(call, call.next(), true);
  require(loaded.is_stored, kMemoryIsFull);
  call.reply.string(loaded.script.sha);
}

void script_exists(Call& call) {
  call.reply.array(call.left());
  for (const Text sha : call.rest()) {
    call.reply.integer(stored_script(call.database, lower(sha)).has_value());
  }
}

void script_flush(Call& call) {
  if (!call.accept("sync")) call.accept("async");
  require(call.left() == 0, "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
  const KeepsSelection selection(call.database);
  call.database.select(kScriptDatabase);
  call.database.clear();
  call.reply.ok();
}

// No other command runs while a script does.
void script_kill(Call& /*call*/) { fail("NOTBUSY No scripts in execution right now."); }

void script_debug(Call& call) {
  require(call.accept("no"), "ERR synod-store has no debugger for scripts");
  call.reply.ok();
}

void script_help(Call& call) {
  constexpr Text kLines[] = {"SCRIPT has these subcommands:", "EXISTS sha1 [sha1 ...]",
                             "FLUSH [ASYNC|SYNC]", "KILL", "LOAD script"};
  call.reply.array(std::size(kLines));
  for (const Text line : kLines) call.reply.status(line);
}

void script(Call& call) {
  static constexpr std::tuple<Text, int, void (*)(Call&)> kSubcommands[] = {
      {"debug", 3, script_debug}, {"exists", -3, script_exists}, {"flush", -2, script_flush},
      {"help", 2, script_help},   {"kill", 2, script_kill},      {"load", 3, script_load}};
  for (const auto& [name, arity, run] : kSubcommands) {
    if (!call.accept(name)) continue;
    require(has_arity(call.words(), arity),
            "ERR wrong number of arguments for 'script|" + std::string(name) + "' command");
    return run(call);
  }
  fail("ERR unknown subcommand '" + excerpt(call[1]) + "'. Try SCRIPT HELP.");
}

}  // namespace

// None is kGrows: while the memory is full, a script may still read and remove keys.
Commands script_commands() {
  return {
      {"eval", -3, kWrites, eval<true>, kNoFixedKeys, 1},
      {"eval_ro", -3, kReads, eval<false>, kNoFixedKeys, 1},
      {"evalsha", -3, kWrites, evalsha<true>, kNoFixedKeys, 1},
      {"evalsha_ro", -3, kReads, evalsha<false>, kNoFixedKeys, 1},
      {"script", -2, kWrites, script, kNoFixedKeys, 1},
  };
}

}  // namespace store
