// What scripts do differently from Redis. ../programs/store_scripts_test.py has the rest.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::StartsWith;

class StoreScripts : public ::testing::Test {
 protected:
  StoreScripts() { node.apply(Configure{250}); }

  static std::string eval_request(Text script, Text command = "EVAL") {
    return encode_request(std::array<Text, 3>{command, script, "0"});
  }
  std::string apply(std::string requests) {
    return node.apply(Batch{.requests = std::move(requests), .time = now, .memory_max = memory_max})
        .replies;
  }
  std::string eval(Text script) { return apply(eval_request(script)); }
  // The script returns a string.
  std::string text_of(Text script) {
    const std::string reply = eval(script);
    const std::size_t begin = reply.find('\n') + 1;
    return reply.starts_with('$') ? reply.substr(begin, reply.size() - begin - 2) : reply;
  }

  LocalNode node;
  Time now = 1'234'567;
  std::uint64_t memory_max = UINT64_MAX;
};

constexpr Text kRunsTooLong = "-ERR the script runs too long";

TEST_F(StoreScripts, NothingCatchesALimit) {
  for (const Text catcher : {"pcall(f)", "xpcall(f, f)", "xpcall(error, f)", "load(f)",
                             "coroutine.resume(coroutine.create(f))"}) {
    const auto caught = [&](const std::string& body) {
      return eval("local s = ('1'):rep(1e6) local function f() " + body + " end " +
                  std::string(catcher) + " redis.call('set', 'went-on', 1)");
    };
    EXPECT_THAT(caught("while s + 1 do end"), StartsWith(kRunsTooLong));
    EXPECT_THAT(caught("s:rep(1000)"), HasSubstr("more than 512 MiB of memory"));
  }
  EXPECT_EQ(apply("EXISTS went-on\n"), ":0\r\n");
}

// Each would end after some seconds, with few instructions, if one cost were not counted.
TEST_F(StoreScripts, CountWhatASingleInstructionOrFunctionCanDo) {
  for (const Text script : {
           "coroutine.wrap(function() for i = 1, 1e8 do end end)()",
           "local s = ('a'):rep(1e6) local t = s .. 'b' for i = 1, 1e3 do local x = s < t end",
           "local s = ('a'):rep(1e6) for i = 1, 1e4 do local x = s .. 'b' end",
           "local s = ('1'):rep(1e6) for i = 1, 1e3 do tonumber(s, 16) end",
           "local s = ('a'):rep(7000) for i = 1, 1e5 do s:byte(1, -1) end",
           "local s = ('a'):rep(1e6) for i = 1, 1e3 do s:find('b') end",
           "('a'):rep(28):find(('a*'):rep(8) .. 'b')",
           "local function f(n, ...) if n > 0 then return f(n - 1, 1, ...) end end f(3e4)",
           "local t = {} for i = 1, 5e4 do t[i] = i end while next(t) do t[next(t)] = nil end",
           "local t = {x = 1} for i = 1, 1e5 do t[i] = i end "
           "for i = 1, 1e4 do t[i .. ''] = 1 t[i .. ''] = nil end",
           "local t = {} for i = 1, 2e4 do "
           "  t[struct.unpack('d', struct.pack('II', 2^30 - i, 2^30 + i))] = 1 end",
           "local t = {} for i = 1, 98 do t = setmetatable({}, {__index = t}) end "
           "for i = 1, 1e6 do local x = t.x end",
           "table.insert({}, -2e7, 1)",
           "local s = ('x'):rep(1e6) for i = 1, 1e4 do pcall(struct.unpack, 's', s) end",
           "redis.call('setrange', 'big', 1e6, 'x') "
           "for i = 1, 1e4 do redis.pcall('getex', 'big', 'ex', 0) end",
           "for i = 1, 1e5 do pcall(error, 'x', 19000) end",
           "for i = 1, 2e5 do math.sin(i) end",
           "for i = 1, 1e5 do ('%.99f'):format(1e308) end",
           "loadstring('return ' .. ('a or '):rep(3e4) .. 'a')",
           "local many = 'local ' .. ('x,'):rep(190) .. 'x ' "
           "loadstring((many .. 'local function f() '):rep(90) .. ('a = a '):rep(1e4))",
           "loadstring('for i = 1, 1e7 do local ' .. ('x,'):rep(190) .. 'x end')()",
           "local f = loadstring('local x if x then ' .. ('x = 1 '):rep(1e5) .. 'end x()') "
           "for i = 1, 1e3 do pcall(f) end",
           "local t = {} for i = 1, 23 do t = {t, t} end return t",
           "local t = {} for i = 1, 23 do t = {t, t} end cjson.encode(t)",
           "local t = {} for i = 1, 15 do t = {t, t, t} end cmsgpack.pack(t)",
           "for i = 1, 1e3 do redis.call('setrange', 'k', 1e6, 'x') redis.call('del', 'k') end",
       }) {
    EXPECT_THAT(eval(script).substr(0, 100), StartsWith(kRunsTooLong)) << script;
  }
}

TEST_F(StoreScripts, AChunkKeepsOnlyTheStartOfItsName) {
  EXPECT_THAT(text_of("local f = loadstring('error(1)', '@' .. ('x'):rep(1e3) .. 'y') "
                      "return select(2, pcall(f))"),
              HasSubstr("x:1:"));
}

TEST_F(StoreScripts, ATransactionPaysForScriptsThatTheCacheMayHaveLost) {
  std::string slow = "local a = 1 return a";
  for (int i = 0; i < 3000; ++i) slow += " or a";
  const auto in_turns_with = [&](const std::string& other) {
    Batch batch{.is_transaction = true};
    for (int i = 0; i < 500; ++i) batch.requests += eval_request(slow) + eval_request(other);
    return node.apply(batch).replies;
  };
  EXPECT_THAT(in_turns_with(slow), EndsWith(":1\r\n"));
  EXPECT_THAT(in_turns_with(slow + ' '), HasSubstr("too much work"));
}

TEST_F(StoreScripts, HaveRoomForOrdinaryWork) {
  EXPECT_EQ(eval("local jobs = {} for i = 1, 20000 do "
                 "  jobs[i] = cjson.encode{queue = ('q'):rep(80), id = i} "
                 "  redis.call('zadd', 'z', i, jobs[i]) end "
                 "return #cjson.decode('[' .. table.concat(jobs, ',') .. ']')"),
            ":20000\r\n");
}

TEST_F(StoreScripts, DeepNestingAndOverflowsGetErrors) {
  for (const auto& [script, error] : std::initializer_list<std::pair<Text, Text>>{
           {"('a'):rep(3e5):find(('a?'):rep(3e5))", "pattern too complex"},
           {"local function f() ('a'):gsub('a', f) end f()", "C stack overflow"},
           {"local function f() coroutine.wrap(f)() end f()", "C stack overflow"},
           {"assert(loadstring('return ' .. ('('):rep(1e5)))", "too many syntax levels"},
           {"cmsgpack.unpack(('\\145'):rep(1e6))", "Too many nested"},
           {"cjson.decode_max_depth(1e9) cjson.decode(('['):rep(1e6))", "too many nested"},
           {"local t = {} t[1] = t return t", "reached lua stack limit"},
           {"unpack({}, -2^31, 2^31 - 1)", "too many results"},
           {"unpack({}, 0, 2^31 - 1)", "too many results"},
           {"error({})", "ERR unknown error"},
           {"assert(loadstring('\\27Lua'))", "bytecode is not allowed"},
           {"\33Lua", "bytecode is not allowed"},
           {"string.dump(function() end)", "attempt to call field 'dump'"}}) {
    EXPECT_THAT(eval(script), HasSubstr(error)) << script;
  }
  EXPECT_THAT(eval(std::string((1u << 20) + 1, ' ')), HasSubstr("at most 1 MiB"));
  std::string jumps = "return a";
  for (int i = 0; i < 30'000; ++i) jumps += " or a";
  EXPECT_THAT(eval(jumps), HasSubstr("compiling script (new function): it needs too much work"));
}

TEST_F(StoreScripts, AnEndlessScriptUsesUpItsTransaction) {
  const std::string endless = eval_request("local s = ('1'):rep(1e6) while s + 1 do end");
  const Answer answer = node.apply(Batch{.requests = endless + endless, .is_transaction = true});
  EXPECT_THAT(answer.replies, HasSubstr(kRunsTooLong));
  EXPECT_THAT(answer.replies, EndsWith(std::string(kTooMuchWork) + "\r\n"));
}

// Each turn counts as about 30 microseconds.
std::string counting_request(Text turns) {
  constexpr Text kScript =
      "redis.call('incr', 'calls') local s = ('1'):rep(1e4) "
      "for i = 1, ARGV[1] do s = s, s + 1 end";
  return encode_request(std::array<Text, 4>{"EVAL", kScript, "0", turns});
}

TEST_F(StoreScripts, AFloodOfEndlessCallsCostsLittleAndFailsNoOtherCall) {
  Caller ann(node);
  now = node.now;
  EXPECT_THAT(apply(counting_request("1e9")), StartsWith(kRunsTooLong));
  EXPECT_EQ(apply(counting_request("100")), "$-1\r\n");
  for (int i = 0; i < 50; ++i) EXPECT_EQ(apply(counting_request("1e9")), "") << "it is deferred";
  EXPECT_LT(node.local.work, 420 * kMillisecondOfWork);
  EXPECT_EQ(apply(counting_request("1")), "$-1\r\n");

  EXPECT_EQ(apply("MULTI\n" + counting_request("100") + "EXEC\n"),
            "+OK\r\n+QUEUED\r\n*1\r\n$-1\r\n");
  EXPECT_THAT(apply("MULTI\n" + counting_request("1e9") + "EXEC\n"), HasSubstr("the same call"));

  ann.send("INCR calls\n" + counting_request("100"));
  EXPECT_EQ(ann("GET calls"), ":4");
  node.now += ann.alarm;
  ann.ring();
  EXPECT_EQ(ann(), "$-1 $1 5");
}

TEST_F(StoreScripts, TheLimitIsASettingOfTheCluster) {
  Caller ann(node);
  EXPECT_EQ(ann("CONFIG SET script-work-limit 1;CONFIG GET script-*"),
            "+OK *2 $17 script-work-limit $1 1");
  EXPECT_THAT(apply(counting_request("100")), HasSubstr("raise script-work-limit"));
  for (const char* value : {"0", "9001", "2s", "''", "5 timeout 0"})
    EXPECT_THAT(ann(std::string("CONFIG SET script-work-limit ") + value), StartsWith("-ERR"));
  EXPECT_THAT(ann("MULTI;CONFIG SET script-work-limit 5;EXEC"), HasSubstr("outside a transaction"));
  ann.conversation->client().rights = Rights::kWrite;
  EXPECT_THAT(ann("CONFIG SET script-work-limit 5"), StartsWith("-NOPERM"));
  EXPECT_EQ(Store::version_of(Configure{}), 2u);
}

// An old log holds such calls.
TEST_F(StoreScripts, AtVersion1TheirWritesRemainAndAllCallersPay) {
  node.upgrade(1);
  const auto call = [&](Text turns) { return apply(counting_request(turns)); };
  for (int i = 0; i < 50; ++i) EXPECT_THAT(call("1e9"), StartsWith(kRunsTooLong));
  EXPECT_LT(node.local.work, 400 * kMillisecondOfWork);
  now += 1999;
  EXPECT_EQ(call("1"), "$-1\r\n");
  EXPECT_THAT(call("100"), HasSubstr("less time for two seconds"));
  EXPECT_EQ(eval("for i = 1, 1e6 do end"), "$-1\r\n") << "another script";
  now += 1;
  EXPECT_EQ(call("100"), "$-1\r\n");
  EXPECT_EQ(apply("GET calls\n"), "$2\r\n53\r\n");
  EXPECT_THAT(eval("('x'):rep(2e8)"), HasSubstr("more than 128 MiB"));
  node.upgrade(2);
  EXPECT_EQ(call("100"), "$-1\r\n");
  EXPECT_EQ(node.local.scripts, 3u);
}

TEST_F(StoreScripts, ShowNothingOfTheMachine) {
  EXPECT_EQ(text_of("local t = {} return tostring(t) .. tostring(type) .. tostring(t)"),
            "table: 0x00000001function: 0x00000002table: 0x00000001");
  EXPECT_EQ(text_of("local n = 0/0 return n .. -n .. ('%f%g'):format(n, -n)"), "nannannannan");
  EXPECT_EQ(eval("local n = 0/0 return cmsgpack.pack(n) == cmsgpack.pack(-n) and "
                 "struct.pack('d', n) == struct.pack('d', tonumber('-nan(5)'))"),
            ":1\r\n");
  EXPECT_EQ(text_of("local weak = setmetatable({{}}, {__mode = 'v'}) "
                    "for i = 1, 1e5 do local garbage = {} end collectgarbage() "
                    "return #weak .. collectgarbage('count') .. gcinfo()"),
            "100");
  EXPECT_EQ(text_of("return table.concat(redis.call('time'), ' ')"), "1234 567000");
}

TEST_F(StoreScripts, LeaveNothingForTheNext) {
  constexpr Text kScript =
      "local before = cjson.encode(math.pi) .. type(redis.call('get', 'none')) "
      "cjson.encode_number_precision(2) redis.setresp(3) return before";
  for (int i = 0; i < 2; ++i) EXPECT_EQ(text_of(kScript), "3.1415926535898boolean");
  eval("math.randomseed(1)");
  const std::string first = eval("return math.random(1e9)");
  eval("math.randomseed(1)");
  EXPECT_NE(eval("return math.random(1e9)"), first);
}

TEST_F(StoreScripts, FollowRedisWhenTheMemoryIsFull) {
  apply("SET old 1\n");
  memory_max = 1;
  EXPECT_THAT(eval("return redis.call('set', 'k', 1)"), StartsWith("-OOM"));
  EXPECT_EQ(eval("return redis.call('exists', 'old')"), ":1\r\n");
  EXPECT_EQ(eval("redis.call('del', 'old') return redis.call('set', 'k', 1)"), "+OK\r\n");
  EXPECT_THAT(eval("#!lua\nreturn 1"), StartsWith("-OOM"));
  EXPECT_EQ(eval("#!lua flags=no-writes\nreturn 1"), ":1\r\n");
  constexpr Text kGrower =
      "#!lua flags=allow-oom\nreturn redis.call('setrange', math.random(1e9), 3e7, 'x')";
  for (int i = 0; i < 9; ++i) EXPECT_EQ(eval(kGrower), ":30000001\r\n");
  EXPECT_THAT(eval(kGrower), StartsWith("-OOM")) << "256 MiB above the limit";
  EXPECT_THAT(apply("SCRIPT LOAD return\n"), StartsWith("-OOM"));
  EXPECT_EQ(eval("return redis.call('flushall')"), "+OK\r\n");
}

TEST_F(StoreScripts, AReadOnlyScriptIsARead) {
  apply("SET k v PX 10\n");
  const std::string getter = eval_request("return pcall(redis.call, 'get', 'k')", "EVAL_RO");
  EXPECT_EQ(node.state.read({.requests = getter, .time = now + 11}, false, 0).stop,
            Stop::kNeedsSweep);
  const std::string costly = eval_request("pcall(function() for i = 1, 1e6 do end end)", "EVAL_RO");
  EXPECT_EQ(node.apply(Batch{"SET k v\n" + costly}).stop, Stop::kNeedsRead);
  EXPECT_EQ(node.state.read({costly}, false, 0).replies, "$-1\r\n");
}

}  // namespace
}  // namespace store
