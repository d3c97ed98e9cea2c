// A script that reaches a limit leaves nothing behind, and the digest follows every change.
#include <gmock/gmock.h>

#include "local_node.hpp"
#include "random_requests.hpp"
#include "store/commands/run_batch.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;

// Its arguments are its fate, and then for each command the number of its words, and those.
constexpr Text kRunner =
    "local at = 2 while ARGV[at] do "
    "  redis.pcall(unpack(ARGV, at + 1, at + ARGV[at])) at = at + ARGV[at] + 1 end "
    "if ARGV[1] == 'fails' then return ('x'):rep(2^30) end";
constexpr Text kUndone = "The script had no effect";

std::string in_script(Text fate, Text requests) {
  std::vector<std::string> words{"EVAL", std::string(kRunner), "0", std::string(fate)};
  RequestParser parser;
  while (!requests.empty()) {
    requests.remove_prefix(parser.parse(requests));
    words.push_back(std::to_string(parser.words().size()));
    words.insert(words.end(), parser.words().begin(), parser.words().end());
  }
  return encode_request(std::vector<Text>(words.begin(), words.end()));
}

// Values of each type that change in place, under the keys and with the names of random requests.
std::string large_values() {
  std::string numbers, pairs, entries;
  for (int i = -2; i < 140; ++i) {
    numbers += ' ' + std::to_string(i % 3 == 0 ? 1 : i);
    pairs += ' ' + std::to_string(i) + ' ' + std::to_string(i);
    entries += "XADD x " + std::to_string(i / 3) + "-* f v\n";
  }
  return "DEL k h l s z x\nSETRANGE k 5000 x\nRPUSH l" + numbers + numbers + "\nSADD s" + pairs +
         "\nHSET h" + pairs + "\nZADD z" + pairs + '\n' + entries +
         "XGROUP CREATE x g 0\nXREADGROUP GROUP g a COUNT 9 STREAMS x >\nEXPIRE l 999\n";
}

void apply_all(LocalNode& node, std::string requests, Time time = 0) {
  node.apply(Batch{.requests = std::move(requests), .time = time, .is_transaction = true});
}

std::vector<Piece> snapshot_of(Store& state) {
  synod::Bytes head;
  synod::write_value(state, head);
  std::vector<Piece> pieces = rest_of(state.freeze(700));
  pieces.emplace_back(as_text(head));
  return pieces;
}

std::uint64_t digest_from(std::vector<Piece> pieces) {
  Store copy;
  EXPECT_EQ(synod::decode_value(std::as_bytes(std::span(pieces.back())), copy), "");
  pieces.pop_back();
  for (const Piece& piece : pieces) copy.restore(piece);
  return copy.digest();
}

class StoreUndo : public ::testing::Test {
 protected:
  // The twin's script fails before its first command. SCRIPT FLUSH ends the probation.
  void expect_no_trace(const std::string& requests) {
    EXPECT_THAT(node.apply(Batch{in_script("fails", requests), Protocol::kResp2, now}).replies,
                HasSubstr(kUndone));
    twin.apply(Batch{in_script("fails", ""), Protocol::kResp2, now});
    on_both("SCRIPT FLUSH\n");
    EXPECT_TRUE(snapshot_of(node.state) == snapshot_of(twin.state)) << requests.substr(0, 2000);
    EXPECT_EQ(node.state.digest(), twin.state.digest());
    EXPECT_EQ(node.local.totals.next_expiry, twin.local.totals.next_expiry);
  }
  void on_both(const std::string& requests) {
    const std::uint64_t difference = node.local.work - twin.local.work;
    for (LocalNode* each : {&node, &twin}) apply_all(*each, requests, now);
    EXPECT_EQ(node.local.work - twin.local.work, difference);
  }
  std::string random_requests(int count) {
    std::string requests;
    while (count-- > 0)
      requests += random_state_request([this](std::size_t bound) { return prng.below(bound); });
    return requests;
  }

  LocalNode node, twin;
  synod::Prng prng{5};
  Time now = 0;
};

// Only one of the two takes snapshots meanwhile, and so has to copy values.
TEST_F(StoreUndo, AnyCommandsAreUndoneExactly) {
  for (int round = 0; round < 120 && !HasFailure(); ++round, now += 7) {
    if (round % 2 == 0) on_both(large_values());
    const std::vector<Piece> before = rest_of(twin.state.freeze());
    std::function<std::optional<Piece>()> frozen;
    if (round % 3 == 0) frozen = node.state.freeze();
    expect_no_trace(random_requests(40));
    on_both(in_script("ends", random_requests(20)));
    EXPECT_TRUE(!frozen || rest_of(frozen) == before);
    EXPECT_EQ(node.state.digest(), digest_from(snapshot_of(node.state)));
  }
}

TEST_F(StoreUndo, ChangesOfManyElementsOrKeysAreUndoneExactly) {
  std::string keys = "MSET", removals = "DEL", ones = "RPUSH l";
  for (int i = 0; i < 5000; ++i) keys += ' ' + std::to_string(i) + " v";
  for (int i = 0; i < 5000; ++i) removals += ' ' + std::to_string(i);
  for (int i = 0; i < 400; ++i) ones += " 1";
  for (const std::string& requests : std::initializer_list<std::string>{
           "LREM l 0 1\nLSET l 3 x\nLTRIM l 5 -5\nLMOVE l l LEFT RIGHT\n", removals + '\n',
           "RPUSH l a\nFLUSHALL\nSET 1 w\nSWAPDB 0 1\nSET 2 w\n",
           "SWAPDB 0 1\nSELECT 1\nSET 1 w\nMOVE z 0\nFLUSHDB\nSELECT 0\nZPOPMIN z 3\n",
           "COPY h c\nHSET h 1 w\nHDEL c 2\nRENAME c h\nHDEL h 3\n",
           "XTRIM x MAXLEN 5\nXADD x * a b\nXGROUP DELCONSUMER x g a\nXGROUP DESTROY x g\n",
           "APPEND k more\nSETRANGE k 90000 y\nSETBIT k 9 1\nBITFIELD k SET i64 2040 -1\n"}) {
    on_both(large_values().append(keys).append("\n").append(ones).append("\n"));
    expect_no_trace(requests);
    on_both(in_script("ends", requests));
    EXPECT_EQ(node.state.digest(), digest_from(snapshot_of(node.state)));
  }
}

TEST_F(StoreUndo, OtherClientsNoticeNothing) {
  Caller watcher(node), popper(node), reader(node), listener(node), caller(node);
  caller("SET k old;XGROUP CREATE x g 0 MKSTREAM");
  watcher("WATCH k missing;MULTI;GET k");
  popper("BLPOP q 0");
  reader("XREADGROUP GROUP g a BLOCK 0 STREAMS x >");
  listener("SUBSCRIBE c");
  const std::string requests =
      "PUBLISH c 1\nSET k new\nSET missing 1\nDEL missing\nRPUSH q a\nXADD x 1 f v\nPUBLISH c 2\n";
  caller.send(in_script("fails", requests + "FLUSHALL\n"));
  EXPECT_THAT(caller(), EndsWith(kUndone));
  EXPECT_EQ(popper() + reader() + listener(), "");
  EXPECT_EQ(watcher("EXEC"), "*1 $3 old");

  caller.send(in_script("ends", requests));
  caller();
  EXPECT_EQ(popper(), "*2 $1 q $1 a");
  EXPECT_THAT(reader(), HasSubstr("1-0"));
  EXPECT_EQ(listener(), "*3 $7 message $1 c $1 1 *3 $7 message $1 c $1 2");
}

TEST_F(StoreUndo, AnElementThatIsSetAsideStillReturns) {
  const Ticket ticket{7, 1};
  node.apply(BatchV1{{.requests = "BLPOP q 0\n", .ticket = ticket}});
  node.apply(Batch{"RPUSH q job\n"});
  node.apply(Batch{in_script("fails", "SWAPDB 0 1\nFLUSHALL\n")});
  node.apply(Report{.process = ticket.process, .number = 1, .left = {ticket.number}});
  EXPECT_EQ(node.apply(Batch{"LPOP q\n"}).replies, "$3\r\njob\r\n");
}

TEST_F(StoreUndo, WhatItKeepsCountsAsMemory) {
  constexpr Text kPublisher =
      "redis.call('set', 'k', 1) local text = ('x'):rep(1e7) "
      "for i = 1, 30 do redis.call('publish', 'c', text) end";
  const Batch batch{.requests = encode_request(std::array<Text, 3>{"EVAL", kPublisher, "0"}),
                    .memory_max = 1'000'000};
  EXPECT_THAT(node.apply(batch).replies, ::testing::StartsWith("-OOM the script's writes"));
  EXPECT_EQ(node.local.totals.keys, 0u);
}

TEST_F(StoreUndo, ASmallWriteCopiesNoLargeValue) {
  Databases keys;
  Presence presence;
  Listener listener;
  const auto run = [&](std::string requests) {
    Usher usher(keys, 0, presence, listener);
    (void)run_batch({.requests = std::move(requests), .is_transaction = true},
                    {usher.database(), presence.audience, &usher, 2, 0, kScriptMilliseconds});
    std::vector<const Value*> values;
    for (const Record& record : keys[0].records()) values.push_back(record.large().get());
    return values;
  };
  const std::vector<const Value*> before = run(large_values());
  const std::string writes =
      "APPEND k a\nRPUSH l a\nSADD s a\nHSET h a b\nZADD z 1 a\nXADD x * a b\n";
  const std::string requests = writes + "PERSIST l\nRENAME h t\nHSET t c d\nRENAME t h\n" + writes;
  EXPECT_EQ(run(in_script("ends", requests)), before);
}

TEST(StoreDigest, ShowsEachDifference) {
  std::set<std::uint64_t> digests;
  // Each makes two writes to one key, and many leave the same sizes.
  for (const Text requests : {"SETRANGE k 300 a\nSETRANGE k 556 b",
                              "SETRANGE k 300 b\nSETRANGE k 556 a",
                              "LSET l 0 a\nLSET l 9 b",
                              "LSET l 0 b\nLSET l 9 a",
                              "HSET h 1 a\nHSET h 2 b",
                              "HSET h 1 b\nHSET h 2 a",
                              "ZADD z 7 1\nZADD z 8 2",
                              "ZADD z 8 1\nZADD z 7 2",
                              "SADD s a",
                              "SADD s b",
                              "SET t a",
                              "SET t b",
                              "SET u a",
                              "SET t a PX 9",
                              "SET t a PX 8",
                              "XADD x 99 f a",
                              "XADD x 99 f b",
                              "XADD x 98 f a",
                              "XACK x g 0-1",
                              "XACK x g 0-2",
                              "XGROUP SETID x g 1",
                              "XGROUP SETID x g 2",
                              "XGROUP CREATECONSUMER x g b",
                              "XGROUP CREATECONSUMER x g c",
                              "MOVE k 1",
                              "MOVE k 2",
                              "SCRIPT LOAD return(1)",
                              "SCRIPT LOAD return(2)"}) {
    LocalNode node;
    apply_all(node, large_values() + std::string(requests) + '\n');
    EXPECT_TRUE(digests.insert(node.state.digest()).second) << requests;
  }
}

}  // namespace
}  // namespace store
