// What a state learns of its callers, and what an entry carries for that.
#include <gmock/gmock.h>

#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/fields.hpp>

namespace synod::test::caller_test {
namespace {

struct Visitors {
  using Entry = Payload;
  using Outcome = void;
  using Query = int;

  void apply(const CallContext& context, const Entry& said) {
    callers.push_back(context.caller);
    words.emplace_back(said.text());
  }
  [[nodiscard]] static std::string answer(const Caller& caller, Query /*query*/) {
    return caller.user;
  }
  void serialize(auto& archive) { archive(words); }

  std::vector<Caller> callers;
  std::vector<std::string> words;
};

struct Incurious {
  using Entry = Payload;
  using Outcome = void;
  using Query = int;

  void apply(const ApplyContext& /*context*/, const Entry& said) { last = said.text(); }
  [[nodiscard]] std::string answer(Query /*query*/) const { return last; }
  void serialize(auto& archive) { archive(last); }

  std::string last;
};

static_assert(AsksForCallers<Visitors> && AnswersByCaller<Visitors> && check_state<Visitors>());
static_assert(!AsksForCallers<Incurious> && !AnswersByCaller<Incurious>);

Entry saying(std::string_view words, const std::optional<Caller>& caller, std::uint64_t number) {
  Entry entry{.id = {{RoundNum(1), 7}, number},
              .kind = EntryKind::kState,
              .payload = Payload::copy_of(words)};
  if (caller.has_value()) entry.enclose(*caller);
  return entry;
}

TEST(CallerTest, EachEntryOfARunKeepsItsCallerThroughItsEncoding) {
  const std::vector<Caller> callers = {Caller::client("ann"), Caller(), Caller::server(),
                                       Caller::client(""), Caller::client(std::string(999, 'b'))};
  std::vector<Entry> entries;
  for (const Caller& caller : callers) {
    const bool is_known = caller != Caller();
    entries.push_back(
        saying("hello", is_known ? std::optional(caller) : std::nullopt, entries.size() + 1));
  }
  const Payload bytes = to_payload(EntryRun(entries));
  ByteReader in(bytes.bytes());
  EntryRun run;
  FieldReader(in, PayloadSource(bytes)).get(run);
  ASSERT_TRUE(in.done() && run.is_packed());

  StateAdapter<Visitors> adapter(std::make_unique<Visitors>());
  ASSERT_EQ(adapter.apply_run(RoundNum(1), {run.begin(), run.end()}).count, callers.size());
  EXPECT_EQ(adapter.state()->callers, callers);
  EXPECT_THAT(adapter.state()->words, ::testing::Each("hello"));
}

TEST(CallerTest, AClientCannotForgeAnEnvelope) {
  const std::string forged(saying("hello", Caller::server(), 1).payload.text());
  StateAdapter<Visitors> adapter(std::make_unique<Visitors>());
  ASSERT_FALSE(adapter.apply(RoundNum(1), saying(forged, std::nullopt, 1)).ejected);
  ASSERT_FALSE(adapter.apply(RoundNum(2), saying(forged, Caller::client("eve"), 2)).ejected);
  EXPECT_THAT(adapter.state()->callers, ::testing::ElementsAre(Caller(), Caller::client("eve")));
  EXPECT_THAT(adapter.state()->words, ::testing::Each(forged));
}

TEST(CallerTest, AStateThatDoesNotAskReadsTheLogOfOneThatDid) {
  StateAdapter<Incurious> adapter(std::make_unique<Incurious>());
  ASSERT_FALSE(adapter.apply(RoundNum(1), saying("hello", Caller::client("ann"), 1)).ejected);
  EXPECT_EQ(adapter.state()->last, "hello");
}

TEST(CallerTest, AMalformedEnvelopeNamesNobody) {
  for (const std::string_view bytes : {"", "\2", "\2\5ann", "\3\3annhello"}) {
    Entry entry = saying(bytes, std::nullopt, 1);
    entry.has_envelope = true;
    EXPECT_EQ(entry.caller(), Caller());
    EXPECT_TRUE(entry.content().empty());
  }
}

}  // namespace
}  // namespace synod::test::caller_test
