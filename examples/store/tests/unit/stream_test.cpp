// What the differential test cannot see of streams: time, waiting, weight, limits and snapshots.
#include <gmock/gmock.h>

#include "local_node.hpp"
#include "random_requests.hpp"

namespace store {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class StoreStream : public testing::Test {
 protected:
  // Blocks with gaps, and groups with consumers and pending entries.
  void fill(int entries) {
    for (int i = 1; i <= entries; ++i) call("XADD x " + std::to_string(i) + " field value");
    call("XGROUP CREATE x g 0;XGROUP CREATE x h 2 ENTRIESREAD 2;XGROUP CREATE x idle $");
    call("XREADGROUP GROUP g a COUNT 3 STREAMS x >;XREADGROUP GROUP g b STREAMS x >");
    call("XGROUP CREATECONSUMER x h c;XCLAIM x h d 0 4 FORCE RETRYCOUNT 7;XDEL x 2;XACK x g 5");
  }

  LocalNode node;
  Caller call{node}, other{node}, third{node};
};

TEST_F(StoreStream, IdsAndIdleTimesComeFromTheLog) {
  node.now = 2'000'000;
  EXPECT_EQ(call("XADD x * f v;XADD x * f v"), "$9 2000000-0 $9 2000000-1");
  call("XGROUP CREATE x g 0;XREADGROUP GROUP g a COUNT 1 STREAMS x >");
  node.now += 500;
  EXPECT_EQ(call("XPENDING x g - + 9"), "*1 *4 $9 2000000-0 $1 a :500 :1");
  EXPECT_EQ(call("XCLAIM x g b 501 2000000-0 JUSTID"), "*0");
  EXPECT_EQ(call("XCLAIM x g b 500 2000000-0 JUSTID"), "*1 $9 2000000-0");
  node.apply(Sweep{1'000'000, true});
  node.now = 1'000'000;
  EXPECT_EQ(call("XADD x * f v"), "$9 2000000-2");
  EXPECT_EQ(call("XPENDING x g - + 9"), "*1 *4 $9 2000000-0 $1 b :0 :1");
}

TEST_F(StoreStream, AllReadersWaitForWhatFollowsTheLastIdOfTheirStart) {
  call("XADD x 1 f old");
  EXPECT_EQ(other("XREAD BLOCK 0 STREAMS y x $ $"), "");
  EXPECT_EQ(third("XREAD BLOCK 0 STREAMS x $"), "");
  call("DEL x;RPUSH x other-type;DEL x;XADD x 1 f again");
  EXPECT_EQ(other(), "");
  call("XADD x 2 f new");
  EXPECT_EQ(other(), "*1 *2 $1 x *1 *2 $3 2-0 *2 $1 f $3 new");
  EXPECT_EQ(third(), "*1 *2 $1 x *1 *2 $3 2-0 *2 $1 f $3 new");
  EXPECT_EQ(other("XREAD BLOCK 70 STREAMS x $"), "");
  EXPECT_EQ(other.alarm, 70);
  other.ring();
  EXPECT_EQ(other(), "*-1");
}

TEST_F(StoreStream, AGroupGivesEachEntryToOneWaitingConsumer) {
  call("XGROUP CREATE x g $ MKSTREAM");
  EXPECT_EQ(other("XREADGROUP GROUP g a BLOCK 0 STREAMS x >"), "");
  EXPECT_EQ(third("XREADGROUP GROUP g b BLOCK 0 STREAMS x >"), "");
  call("XADD x 1 f v");
  EXPECT_THAT(other(), HasSubstr("1-0"));
  EXPECT_EQ(third(), "");
  call("XADD x 2 f v");
  EXPECT_THAT(third(), HasSubstr("2-0"));
  EXPECT_EQ(call("XPENDING x g"), "*4 :2 $3 1-0 $3 2-0 *2 *2 $1 a $1 1 *2 $1 b $1 1");
}

TEST_F(StoreStream, AWaitingConsumerLearnsThatItsGroupHasGone) {
  for (const char* end : {"XGROUP DESTROY x g", "DEL x", "SET x 1", "RENAME x y", "FLUSHALL"}) {
    call("FLUSHALL;XGROUP CREATE x g $ MKSTREAM");
    EXPECT_EQ(other("XREADGROUP GROUP g a BLOCK 0 STREAMS x >"), "");
    call(end);
    ASSERT_THAT(other(), StartsWith(end[0] == 'X' ? "-NOGROUP" : "-UNBLOCKED")) << end;
  }
}

TEST_F(StoreStream, ACopyAndASnapshotKeepAllOfTheirMoment) {
  fill(1000);
  const std::string info = "XINFO STREAM x FULL COUNT 0;XTRIM x MAXLEN ~ 850";
  const std::size_t weight = node.local.totals.weight;
  const auto frozen = node.state.freeze(200);
  call("COPY x kept");
  const std::string expected = call(info);
  call("XGROUP DELCONSUMER x g b;XADD x * f v;RENAME kept x");
  EXPECT_EQ(call(info), expected);

  LocalNode copy;
  for (const Piece& piece : rest_of(frozen)) {
    EXPECT_LT(piece.size(), 2500u);
    copy.state.restore(piece);
  }
  copy.state.on_loaded(copy.local);
  EXPECT_EQ(copy.local.totals.weight, weight);
  EXPECT_EQ(Caller(copy)(info), expected);
}

TEST_F(StoreStream, ASnapshotRestoresWhatRandomRequestsHaveMade) {
  synod::Prng prng(1);
  const Draw draw = [&prng](std::size_t bound) { return prng.below(bound); };
  for (int i = 1; i <= 20'000; ++i) {
    node.apply(Batch{.requests = random_state_request(draw), .time = i / 200});
    if (i % 20 != 0) continue;
    const std::vector<Piece> pieces = rest_of(node.state.freeze(50));
    LocalNode copy;
    for (const Piece& piece : pieces) copy.state.restore(piece);
    copy.state.on_loaded(copy.local);
    ASSERT_EQ(copy.local.totals.weight, node.local.totals.weight);
  }
}

// Damage that is not found must leave a stream that is whole.
TEST_F(StoreStream, DamagedBytesGiveAnErrorOrAValidStream) {
  Value original(std::in_place_type<Stream>);
  Stream& stream = std::get<Stream>(original);
  for (std::uint64_t i = 1; i <= 102; ++i)
    stream.entries.append({i}, std::array<Text, 2>{"f", "v"}, nullptr);
  stream.entries.trim({.length_max = 5}, nullptr);
  stream.last_id = {102};
  for (const Text name : {"g", "h"}) {
    stream.groups.change(name, [](ConsumerGroup& group) {
      for (const Text consumer : {"a", "b"}) group.see(consumer, 5);
      for (std::uint64_t i = 1; i <= 3; ++i) group.deliver({i}, i < 3 ? "a" : "b", 5, 1);
    });
  }
  const std::string packed = packer_of(original)(Text::npos);
  std::size_t refused = 0;
  for (std::size_t i = 0; i < 256 * packed.size(); ++i) {
    std::string damaged = packed;
    damaged[i / 256] = static_cast<char>(i);
    Value value(std::in_place_type<Stream>);
    try {
      unpack(damaged, value);
    } catch (const std::runtime_error&) {
      ++refused;
      continue;
    }
    const Stream& read = std::get<Stream>(value);
    std::size_t count = 0;
    read.entries.visit_up(kLowestId, read.last_id, [&](const StreamEntry& entry) {
      count += read.entries.find(entry.id).has_value();
      return true;
    });
    ASSERT_EQ(count, read.entries.size()) << i;
    for (const auto& [name, group] : read.groups.all()) {
      count = 0;
      for (const auto& each : group.consumers()) count += each.second.pending.size();
      ASSERT_EQ(count, group.pending().size()) << i;
    }
  }
  EXPECT_GT(refused, 128 * packed.size());
}

TEST_F(StoreStream, TheWeightFollowsEntriesAndGroupsAndAnEmptyStreamStays) {
  call("XADD x MAXLEN 0 0-1 f v");
  const std::size_t empty = node.local.totals.weight;
  fill(1000);
  const std::size_t full = node.local.totals.weight;
  call("XGROUP DESTROY x g;XGROUP DESTROY x h;XGROUP DESTROY x idle");
  EXPECT_LT(node.local.totals.weight, full - 1000 * 48);
  EXPECT_GT(node.local.totals.weight, empty + 1000 * 10);
  EXPECT_EQ(call("XTRIM x MAXLEN 0;TYPE x"), ":999 +stream");
  EXPECT_EQ(node.local.totals.weight, empty);
}

TEST_F(StoreStream, TheWorkOfXaddDoesNotGrowWithTheStream) {
  const auto work_of_adding = [this](int count) {
    const std::uint64_t before = node.local.work;
    for (int i = 0; i < count; ++i) node.apply(Batch{"XADD x MAXLEN ~ 20000 * f v\n"});
    return node.local.work - before;
  };
  const std::uint64_t at_first = work_of_adding(1000);
  work_of_adding(20'000);
  EXPECT_LT(work_of_adding(1000), at_first * 11 / 10);
  EXPECT_EQ(call("XLEN x"), ":20000");
}

TEST_F(StoreStream, AWriteWithTooLargeAReplyChangesNothing) {
  const std::string value(1u << 20, 'v');
  call.send(encode_request(std::array<Text, 5>{"XADD", "x", "1", "f", value}));
  call("XGROUP CREATE x g 0");
  std::string ids, keys;
  for (int i = 0; i < 130; ++i) ids += " 1", keys += " x";
  EXPECT_THAT(call("XCLAIM x g a 0" + ids + " FORCE"), HasSubstr("exceed 128 MiB"));
  EXPECT_THAT(call("XREADGROUP GROUP g a STREAMS x" + keys + " >" + ids), HasSubstr("128 MiB"));
  EXPECT_EQ(call("XINFO CONSUMERS x g"), "*0");
  EXPECT_THAT(call("XGROUP CREATECONSUMER x g " + std::string(1025, 'c')), HasSubstr("1024 bytes"));
}

}  // namespace
}  // namespace store
