// A script does the same on all nodes, whatever they have run before.
#include <thread>

#include <gmock/gmock.h>
#include <synod/decorations/verification.hpp>
#include <synod/simulation/check.hpp>

#include "local_node.hpp"

namespace store {
namespace {

// Each shows something that would differ between two ordinary interpreters.
constexpr Text kRevealingScripts[] = {
    "local t, order = {}, {} "
    "for i = 1, 30 do t[{}] = i t[function() return i end] = -i t[coroutine.create(loadstring'')] "
    "= 0 end "
    "t[type] = 'a' t[redis] = 'b' for _, v in pairs(t) do order[#order + 1] = v end "
    "return table.concat(order, ' ') .. redis.sha1hex(cmsgpack.pack(t))",
    "local t = {} for i = 1, ARGV[1] do t[{}] = 1 t[i * 2] = 1 t[next(t)] = nil end return #t",
    "local names = {} table.foreach(_G, function(name) names[#names + 1] = name end) return names",
    "return {tostring({}), tostring(pairs), tostring(0/0), collectgarbage('count')}",
    "return cjson.encode{math.random(), math.random(ARGV[1]), [ARGV[1]] = 1.1 ^ ARGV[1]}",
    "local text = cjson.encode(1/3) cjson.encode_number_precision(ARGV[1] % 14 + 1) return text",
    "#!lua flags=no-writes\nerror(tostring(function() end))"};

// The first hits the limit of work, at a point that its work shows.
constexpr Text kWritingScripts[] = {
    "local s = ('1'):rep(1e5 + ARGV[1]) while s + 1 do redis.call('incr', 'turns') end",
    "redis.call('sadd', 's', math.random(9), redis.call('time')[2]) return redis.call('spop', 's')",
    "redis.call('set', 'k', ARGV[1], 'px', 20) error('after a write')"};

std::string script_request(Text command, Text script, synod::Prng& prng) {
  const std::string argument = std::to_string(1 + prng.below(60));
  return encode_request(std::array<Text, 4>{command, script, "0", argument});
}

std::string revealing_request(Text command, synod::Prng& prng) {
  return script_request(command, kRevealingScripts[prng.below(std::size(kRevealingScripts))], prng);
}

// A new thread has its own interpreter, at another address and with an empty cache.
void in_new_thread(const std::function<void()>& job) { std::thread(job).join(); }

std::uint64_t script_print(const std::string& replies, std::uint64_t work) {
  synod::RunningFingerprint print;
  print.add(std::as_bytes(std::span(replies)));
  return print.value() ^ work;
}

// Its digest covers all replies and all counted work. Each copy runs other entries in new threads.
struct DigestedStore : Store {
  static inline std::uint64_t applied = 0, digests = 0;

  Answer apply(const synod::ApplyContext& context, const Entry& entry, Local& local) {
    Answer answer;
    const std::uint64_t work_before = local.work;
    const auto job = [&] { answer = Store::apply(context, entry, local); };
    ++applied % 7 == 0 ? in_new_thread(job) : job();
    print = synod::mix(print ^ script_print(answer.replies, local.work - work_before));
    return answer;
  }
  [[nodiscard]] std::uint64_t digest() const {
    ++digests;
    return print ^ Store::digest();
  }
  void serialize(auto& archive, std::uint32_t version) {
    Store::serialize(archive, version);
    archive(print);
  }

  std::uint64_t print = 0;
};

TEST(StoreScriptReplicas, StayEqualThroughFaultsAndPassVerification) {
  const auto entries = [](synod::Prng& prng) -> Store::Entry {
    if (prng.chance(0.1)) return Configure{5 + prng.below(20)};
    Batch batch{.time = static_cast<Time>(prng.below(100)), .is_transaction = prng.chance(0.3)};
    batch.requests = revealing_request("EVAL", prng);
    const Text writer = kWritingScripts[prng.chance(0.01) ? 0 : 1 + prng.below(2)];
    batch.requests += script_request("EVAL", writer, prng);
    batch.requests += prng.chance(0.1) ? "SCRIPT FLUSH\n" : "SCRIPT LOAD return(1)\n";
    batch.requests += "EVALSHA 930269f31393d0be681588b6ab08dccee7d6bb67 0\nGET turns\n";
    return batch;
  };
  const auto read = [](const DigestedStore& state) {
    if (state.print == 0) return std::string();  // The cluster may still be at version 0.
    synod::Prng prng(state.print);
    return state.read({revealing_request("EVAL_RO", prng)}, true, 0).replies;
  };
  const auto decorations = [](synod::NodeId) {
    std::vector<std::unique_ptr<synod::Decoration>> all;
    all.push_back(
        std::make_unique<synod::Verification>(synod::Verification::Options{.entries = 10}));
    return all;
  };
  const auto result = synod::simulation::check<DigestedStore>(
      {.seeds = 3, .appends = 50, .entries = entries, .read = read, .decorations = decorations});
  EXPECT_TRUE(result) << result;
  EXPECT_GT(DigestedStore::digests, 0u);
}

std::uint64_t print_of_all(bool is_cold, synod::StateVersion version = Store::kVersion) {
  LocalNode node({}, version);
  synod::Prng prng(1);
  std::string replies;
  for (int i = 0; i < 60; ++i) {
    const auto job = [&] { replies += node.apply(Batch{revealing_request("EVAL", prng)}).replies; };
    is_cold ? in_new_thread(job) : job();
  }
  return script_print(replies, node.local.work);
}

// The log holds scripts, so their replies and their work are part of its format. If this fails, the
// program would replay an old log differently: it needs a new version of the state.
TEST(StoreScriptReplicas, RepliesAndWorkAreTheSameInEveryBuild) {
  EXPECT_EQ(print_of_all(false), print_of_all(true));
  EXPECT_EQ(print_of_all(false), 8057337882766922923u);
  EXPECT_EQ(print_of_all(false, 1), 8057337882766922923u);
}

}  // namespace
}  // namespace store
