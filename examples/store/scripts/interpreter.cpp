#include "store/scripts/interpreter.hpp"

#include <unordered_map>

#include <absl/strings/escaping.h>
#include <openssl/sha.h>

#include "store/scripts/run.hpp"
#include "store/scripts/script_limit.hpp"

namespace store::scripts {
namespace {

constexpr std::size_t kCacheBytesMax = 64u << 20;
constexpr int kHandlerIndex = 1;  // On Lua's stack, below the compiled function.

// Notes where the script failed, and turns any other value into a table as from redis.error_reply.
int on_script_error(lua_State* lua) {
  lua_Debug& place = running->failed_at;
  for (int level = 1; level <= 2; ++level) {  // If a C function failed, it names the caller.
    place = {};
    if (lua_getstack(lua, level, &place) == 0) break;
    lua_getinfo(lua, "Sl", &place);
    if (Text(place.what) != "C") break;
  }
  if (lua_istable(lua, 1)) return 1;
  to_string(lua);
  lua_pushliteral(lua, "ERR ");
  lua_insert(lua, -2);
  lua_concat(lua, 2);
  push_error(lua, text_at(lua, -1));
  return 1;
}

std::string failure_text(lua_State* lua, const Script& script, const lua_Debug& place) {
  constexpr std::size_t kBytesMax = 64u << 10;
  const bool has_text = lua_istable(lua, -1) && push_field(lua, "err", LUA_TSTRING);
  std::string text = has_text ? excerpt(text_at(lua, -1), kBytesMax) : "ERR unknown error";
  if (place.source == nullptr) return text;
  return text + " script: " + script.sha + ", on " + excerpt(place.source, kBytesMax) + ':' +
         std::to_string(place.currentline) + '.';
}

void set_list(lua_State* lua, const char* name, Words words) {
  lua_createtable(lua, static_cast<int>(words.size()), 0);
  int index = 0;
  for (const Text word : words) {
    push_text(lua, word);
    lua_rawseti(lua, -2, ++index);
  }
  lua_setglobal(lua, name);
}

std::size_t heap_bytes_for(const Call& call) {
  if (call.version < 2) return kHeapBytes;
  return std::clamp(call.batch.memory_max >> 20 << 20, kHeapBytes, kHeapBytesMax);
}

// As a transaction, a script that has begun may exceed --max-memory.
std::uint64_t memory_max_for(const Call& call) {
  const std::uint64_t usual = std::max(call.batch.memory_max, call.database.weight());
  return std::min(usual, UINT64_MAX - kReserveBytes) + kReserveBytes;
}

// Each thread has one. Its only memory of earlier scripts is the cache.
class Interpreter {
 public:
  Interpreter() {
    Work work;
    const Use use(heap_, "", work);
    lua_ = new_metered_state();
    for (const auto open :
         {open_base, open_strings, open_json, open_msgpack, open_struct, open_redis}) {
      open(lua_);
      lua_settop(lua_, 0);
    }
    for (const char* name : {"KEYS", "ARGV"}) set_list(lua_, name, {});
    lua_pushcfunction(lua_, on_script_error);
    libraries_ = heap_.copy();
    libraries_end_ = heap_.end();
  }

  const Script& compiled(const std::string& sha, Text source, Work& work) {
    // Two texts can have the same SHA-1.
    if (const auto found = cache_.find(sha);
        found != cache_.end() && found->second.source == source) {
      work.done = found->second.compile_work;
      return found->second;
    }
    const Shebang shebang = shebang_of(source);
    const Use use(heap_, libraries_, work);
    if (!load_source(lua_, source.substr(shebang.bytes), "@user_script")) {
      fail("ERR Error compiling script (new function): " + excerpt(text_at(lua_, -1), 1024));
    }
    Script script{sha, std::string(source), shebang, copy_without_garbage(), work.done};
    const std::size_t bytes = script.heap.size() + source.size();
    if (cache_bytes_ + bytes > kCacheBytesMax) {
      cache_.clear();
      cache_bytes_ = 0;
    }
    cache_bytes_ += bytes;
    return cache_[sha] = std::move(script);
  }

  void call(const Script& script, Words keys, Run& run) {
    Work& work = run.call.database.work();
    // For the copy, and a share of the compilation in case the cache has lost the script.
    work.spend(1000 + script.heap.size() / 16 + script.compile_work / 64);
    const Use use(heap_, script.heap, work, &run);
    set_list(lua_, "KEYS", keys);
    set_list(lua_, "ARGV", run.call.rest());
    meter.read_only_end = libraries_end_;
    meter.source_bytes = script.source.size();
    if (lua_pcall(lua_, 0, 1, kHandlerIndex) != 0) fail(failure_text(lua_, script, run.failed_at));
    write_result(lua_, run);
  }

 private:
  // Fills the heap, and starts the meter, for one scope.
  struct Use {
    Use(Heap& heap, Text copy, Work& work, Run* run = nullptr) {
      heap.restore(copy, run != nullptr ? heap_bytes_for(run->call) : kHeapBytes);
      meter = {.work = &work, .heap = &heap};
      running = run;
    }
    Use(const Use&) = delete;
    ~Use() {
      meter.heap->clear();
      meter = {};
      running = nullptr;
    }
  };

  // Each call copies the heap, and most of it is the compiler's garbage. So this loads the compiled
  // function into a fresh one.
  std::string copy_without_garbage() {
    std::string whole = heap_.copy(), code;
    const auto write = [](lua_State* /*lua*/, const void* bytes, std::size_t size, void* to) {
      static_cast<std::string*>(to)->append(static_cast<const char*>(bytes), size);
      return 0;
    };
    lua_dump(lua_, write, &code);
    heap_.clear();
    heap_.restore(libraries_);
    return luaL_loadbuffer(lua_, code.data(), code.size(), "") == 0 ? heap_.copy() : whole;
  }

  Heap heap_;
  lua_State* lua_;  // At the same place in each copy.
  std::string libraries_;
  const void* libraries_end_;
  std::unordered_map<std::string, Script> cache_;
  std::size_t cache_bytes_ = 0;
};

Interpreter& interpreter() {
  thread_local Interpreter of_this_thread;
  return of_this_thread;
}

// Any call may miss the cache, unless the one before it ran the same script. A batch may risk a
// second of such work for free.
bool risks_too_much(Work& work, const Script& script) {
  const std::uint64_t name = Name(script.sha).hash();
  if (std::exchange(work.last_script, name) == name) return false;
  work.risked += script.compile_work;
  return work.risked > 1000 * kMillisecondOfWork;
}

}  // namespace

std::string sha1_of(Text text) {
  unsigned char digest[SHA_DIGEST_LENGTH];
  if (SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest) == nullptr) {
    throw std::runtime_error("OpenSSL offers no SHA-1, which scripts need");
  }
  return absl::BytesToHexString({reinterpret_cast<const char*>(digest), sizeof digest});
}

void prepare() { (void)interpreter(); }

const Script& compile(const std::string& sha, Text source, Work& payer, bool is_stored) {
  static_assert(kSourceBytesMax == 1u << 20);
  require(source.size() <= kSourceBytesMax, "ERR a script may have at most 1 MiB");
  Work work{.max = kScriptWorkMax};
  try {
    const Script& script = interpreter().compiled(sha, source, work);
    if (!is_stored || risks_too_much(payer, script)) payer.done += work.done;
    return script;
  } catch (const Error& error) {
    payer.done += work.done;
    require(!error.is_limit, "ERR Error compiling script (new function): it needs too much work");
    throw;
  }
}

void run(const Script& script, Call& call, Words keys, bool may_write) {
  const Shebang& shebang = script.shebang;
  const bool is_full = call.database.weight() > call.batch.memory_max && !shebang.allows_oom;
  if (shebang.bytes > 0 && !shebang.forbids_writes) {  // It has declared that it writes.
    require(may_write, "ERR Can not execute a script with write flag using *_ro command.");
    require(!is_full, kMemoryIsFull);
  }
  Run run{call, may_write && !shebang.forbids_writes, is_full};
  const KeepsSelection selection(call.database);
  ScriptLimit limit(call, script.sha, may_write);
  if (call.version >= 2 && run.may_write) call.database.begin_undo(memory_max_for(call));
  try {
    interpreter().call(script, keys, run);
  } catch (Error& error) {
    call.database.end_undo(error.is_limit ? Fate::kUndone : Fate::kKept);
    if (error.is_limit) limit.on_exceeded(error);
    throw;
  }
  call.database.end_undo(Fate::kKept);
}

}  // namespace store::scripts
