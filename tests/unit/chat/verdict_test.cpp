// The harness's verdict accepts what one list explains, and refuses each kind of damage.
#include "chat/harness/verdict.hpp"

#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace chat {
namespace {

using ::testing::HasSubstr;

Record during(int start, int end, Record record) {
  record.start = std::chrono::nanoseconds(start);
  record.end = std::chrono::nanoseconds(end);
  return record;
}
Record put(int start, int end, std::string message, std::uint64_t slot) {
  return during(
      start, end,
      {.type = StepType::kPut, .id = 0, .result = Result::kDone, .message = message, .slot = slot});
}
Record open_put(int start, std::string message, Result result = Result::kUnknown) {
  return during(start, start,
                {.type = StepType::kPut, .id = 0, .result = result, .message = message});
}
Record get(int start, int end, Messages messages, ServerId id = 0) {
  return during(start, end,
                {.type = StepType::kGet, .id = id, .result = Result::kDone, .messages = messages});
}

TEST(ChatVerdict, AcceptsNothing) { EXPECT_EQ(find_violation({}), ""); }

TEST(ChatVerdict, AcceptsConcurrentPutsInAnyOrder) {
  const History history = {put(1, 5, "a", 2), put(2, 6, "b", 1), get(7, 8, {"b", "a"})};
  EXPECT_EQ(find_violation(history), "");
  EXPECT_EQ(summary_of(history), "2 puts, 1 get, one log of 2");
}

TEST(ChatVerdict, AcceptsAConcurrentGetWithOrWithoutThePut) {
  EXPECT_EQ(find_violation({put(1, 9, "a", 1), get(2, 3, {}), get(4, 5, {"a"})}), "");
}

TEST(ChatVerdict, AcceptsAnUnacknowledgedPutLateOrNever) {
  EXPECT_EQ(find_violation({open_put(1, "a"), open_put(1, "never"), put(2, 3, "b", 1),
                            get(4, 5, {"b"}), get(6, 7, {"b", "a"})}),
            "");
}

TEST(ChatVerdict, AcceptsEqualMessagesOfSeveralPuts) {
  EXPECT_EQ(find_violation({open_put(6, "a"), open_put(1, "a"), put(2, 3, "a", 2),
                            get(7, 8, {"a", "a", "a"})}),
            "");
}

TEST(ChatVerdict, IgnoresAGetWithoutAnAnswer) {
  EXPECT_EQ(find_violation({put(1, 2, "a", 1), during(3, 4, {.type = StepType::kGet})}), "");
}

TEST(ChatVerdict, RefusesListsThatDiffer) {
  EXPECT_EQ(find_violation({open_put(1, "a"), open_put(1, "b"), get(2, 3, {"a", "b"}, 0),
                            get(2, 3, {"b"}, 1)}),
            R"(the lists differ in slot 1: server 1 has "b", server 0 has "a")");
}

TEST(ChatVerdict, RefusesALostPut) {
  EXPECT_THAT(find_violation({put(1, 2, "a", 1), get(3, 4, {})}), HasSubstr("lacks slot 1"));
}

TEST(ChatVerdict, RefusesAListThatShrinks) {
  EXPECT_THAT(
      find_violation({open_put(1, "a"), get(2, 3, {"a"}), open_put(4, "b"), get(5, 6, {}, 2)}),
      HasSubstr("a get at server 2 lacks slot 1"));
}

TEST(ChatVerdict, RefusesAPutThatTookEffectTwice) {
  EXPECT_THAT(find_violation({put(1, 2, "a", 1), get(3, 4, {"a", "a"})}), HasSubstr("more often"));
  EXPECT_THAT(find_violation({open_put(1, "a"), get(3, 4, {"a", "a"})}), HasSubstr("more often"));
}

TEST(ChatVerdict, RefusesAMessageThatWasNeverSent) {
  EXPECT_THAT(find_violation({open_put(1, "b"), get(3, 4, {"a"})}), HasSubstr("more often"));
  EXPECT_THAT(find_violation({open_put(1, "a", Result::kFailed), get(3, 4, {"a"})}),
              HasSubstr("more often"));
}

TEST(ChatVerdict, RefusesPutsOutOfOrder) {
  EXPECT_THAT(find_violation({put(1, 2, "a", 2), put(3, 4, "b", 1), get(5, 6, {"b", "a"})}),
              HasSubstr("filled before the put began"));
  EXPECT_THAT(find_violation({put(1, 2, "a", 2), open_put(3, "b"), get(5, 6, {"b", "a"})}),
              HasSubstr("filled before that put began"));
}

TEST(ChatVerdict, RefusesAMessageFromTheFuture) {
  EXPECT_THAT(find_violation({get(1, 2, {"a"}), put(3, 4, "a", 1)}), HasSubstr("filled before"));
  EXPECT_THAT(find_violation({get(1, 2, {"a"}), open_put(3, "a")}), HasSubstr("filled before"));
}

TEST(ChatVerdict, RefusesWrongSlots) {
  EXPECT_THAT(find_violation({put(1, 4, "a", 1), put(2, 3, "b", 1)}), HasSubstr("so did another"));
  EXPECT_THAT(find_violation({put(1, 2, "a", 0)}), HasSubstr("slots begin at 1"));
  EXPECT_THAT(find_violation({open_put(1, "b"), put(1, 2, "a", 1), get(3, 4, {"b"})}),
              HasSubstr(R"(that slot holds "b")"));
}

}  // namespace
}  // namespace chat
