// The client's retries, session and fates, without a connection.
#include "requests/client_requests.hpp"

#include <gtest/gtest.h>
#include <synod/status.hpp>

namespace synod::client_detail {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr SessionId kSession{ClusterId(5), {RoundNum(12), 0}};

Payload payload(std::string_view text) { return Payload::copy_of(std::as_bytes(std::span(text))); }

class ClientRequestsTest : public ::testing::Test {
 protected:
  using Result = absl::StatusOr<Payload>;

  void append(const ClientRequestOptions& how = {}) {
    requests.append(now, payload("entry"), how,
                    [this](Result result) { results.push_back(std::move(result)); });
  }
  // What the node gets now.
  std::vector<Request> sent() {
    std::vector<Request> all;
    while (const Request* request = requests.next_to_send(now)) all.push_back(*request);
    return all;
  }
  template <class Kind>
  Request sent_one() {
    std::vector<Request> all = sent();
    EXPECT_EQ(all.size(), 1u);
    if (all.size() != 1 || !std::holds_alternative<Kind>(all[0].what)) {
      ADD_FAILURE() << "another request was sent";
      return {.number = 0, .name = {}, .cluster = {}, .what = Kind()};
    }
    return all[0];
  }
  void wait(Duration time) {
    for (const Timestamp until = now.after(time); now < until; now = now.after(milliseconds(10))) {
      requests.tick(now);
    }
  }
  void answer(const Request& request, Payload value) {
    requests.on(now, {request.number, ClusterId(5), std::nullopt, std::move(value)});
  }
  void refuse(const Request& request, AppendErrorKind kind, Fate fate, std::string detail = {}) {
    AppendError error{.kind = kind, .fate = fate, .detail = std::move(detail)};
    requests.on(now, {request.number, ClusterId(5), std::move(error), {}});
  }
  // The node that is asked answers that it belongs to another cluster, and is left.
  void answer_as_wrong_node(const std::string& node) {
    wait(seconds(1));
    refuse(sent_one<AppendMessage>(), AppendErrorKind::kWrongNode, Fate::kUnknown,
           "it belongs to another cluster");
    EXPECT_FALSE(requests.complaint().empty());
    requests.left_node(node + ": " + requests.complaint());
  }
  // The node got the entry, and its answer never came.
  void append_and_lose_the_node(const ClientRequestOptions& how = {}) {
    append(how);
    open_session();
    (void)sent();
    requests.left_node("a:1: the connection is lost");
  }
  void deny() {
    (void)sent();
    refuse({}, AppendErrorKind::kUnacceptable, Fate::kDidNotHappen, "wrong password");
    requests.left_node(std::string(requests.complaint()));
  }
  void open_session() { answer(sent_one<OpenRequest>(), encode(kSession)); }
  AppendError error_of(std::size_t result) const {
    return append_error(results.at(result).status()).value_or(AppendError());
  }

  ClientOptions options{.nodes = {"a:1", "b:1"}};
  ClientRequests requests{options, 7};
  Timestamp now{1'000'000};
  std::vector<Result> results;
};

TEST_F(ClientRequestsTest, OnlyTheRoomForOutcomesLimitsSmallAppendsInFlight) {
  append();
  open_session();
  answer(sent_one<AppendMessage>(), payload("8 bytes."));
  for (int i = 0; i < 5000; ++i) append();
  EXPECT_EQ(sent().size(), kOutcomeBytesMax / (8 + kOutcomeOverhead));
}

TEST_F(ClientRequestsTest, QueriesAndLargeAppendsInFlightHaveALimitOfTheirOwn) {
  append();
  open_session();
  answer(sent_one<AppendMessage>(), payload("8 bytes."));
  const Payload large = payload(std::string(5000, 'x'));
  for (int i = 0; i < 2000; ++i) requests.append(now, large, {}, [](const Result& /*result*/) {});
  const std::vector<Request> appends = sent();
  ASSERT_EQ(appends.size(), 1024u);
  requests.ask(now, payload("query"), {}, [](const Result& /*result*/) {});
  EXPECT_TRUE(sent().empty());
  answer(appends[0], payload("8 bytes."));
  (void)sent_one<AskRequest>();
}

TEST_F(ClientRequestsTest, LeavesANodeThatStaysOverloaded) {
  const auto complains_of_overload = [&] {
    refuse(sent_one<AppendMessage>(), AppendErrorKind::kOverloaded, Fate::kDidNotHappen);
    wait(milliseconds(600));
    return !requests.complaint().empty();
  };
  append();
  open_session();
  EXPECT_FALSE(complains_of_overload());
  answer(sent_one<AppendMessage>(), payload("outcome"));
  append();
  EXPECT_FALSE(complains_of_overload());
  EXPECT_FALSE(complains_of_overload());
  EXPECT_TRUE(complains_of_overload());
  requests.left_node("a:1: overloaded");
  EXPECT_FALSE(complains_of_overload()) << "the next node gets as much time";
}

TEST_F(ClientRequestsTest, EntriesAreGoneOnlyIfAllNodesSaySoInARow) {
  const auto lack_them = [&] {
    refuse(sent_one<FollowRequest>(), AppendErrorKind::kRangeFull, Fate::kDidNotHappen, "gone");
    requests.left_node(std::string(requests.complaint()));
  };
  requests.follow(now, RoundNum(5), {}, [this](Result page) { results.push_back(page); });
  lack_them();
  (void)sent();
  requests.left_node("b:1: it is down");
  lack_them();
  EXPECT_TRUE(results.empty());
  lack_them();
  EXPECT_TRUE(absl::IsOutOfRange(results.at(0).status()));
  EXPECT_EQ(error_of(0).id.origin.round, RoundNum(5)) << "for round_before_gap()";
}

TEST_F(ClientRequestsTest, EntriesAreGoneOnlyIfEachAddressOfANameSaysSo) {
  ClientRequests client({.nodes = {"all:1"}}, 7);
  client.left_node("the first address is down", false);
  client.left_node("the second address is down", false);
  client.follow(now, RoundNum(5), {}, [this](Result page) { results.push_back(page); });
  const AppendError gap{.kind = AppendErrorKind::kRangeFull, .fate = Fate::kDidNotHappen};
  for (const bool ends_name : {true, false, false, true}) {
    ASSERT_TRUE(results.empty());
    client.on(now, {client.next_to_send(now)->number, ClusterId(5), gap, {}});
    client.left_node("gone", ends_name);
  }
  EXPECT_TRUE(absl::IsOutOfRange(results.at(0).status()));
}

TEST_F(ClientRequestsTest, AnOrderedClientLeavesANodeThatHoldsTheSuccessorsOfARefusedEntry) {
  ClientRequests client({.nodes = {"a:1"}, .ordered = true}, 7);
  for (int i = 0; i < 3; ++i) client.append(now, payload("entry"), {}, [](const Result&) {});
  client.on(now, {client.next_to_send(now)->number, ClusterId(5), std::nullopt, encode(kSession)});
  std::vector<std::uint64_t> numbers;
  while (const Request* request = client.next_to_send(now)) numbers.push_back(request->number);
  const AppendError busy{.kind = AppendErrorKind::kOverloaded, .fate = Fate::kDidNotHappen};
  client.on(now, {numbers.at(2), ClusterId(5), busy, {}});
  EXPECT_EQ(client.complaint(), "") << "nothing waits for the last one";
  client.on(now, {numbers.at(0), ClusterId(5), busy, {}});
  EXPECT_NE(client.complaint(), "");
}

TEST_F(ClientRequestsTest, TheNextNodeIsAskedForWhatFollowsTheRoundsWithoutEntries) {
  requests.follow(now, RoundNum(5), {}, [](const Result& /*page*/) { FAIL(); });
  AppendError gap{.kind = AppendErrorKind::kRangeFull, .fate = Fate::kDidNotHappen};
  for (const std::uint64_t round : {5, 6}) {
    gap.id.origin.round = RoundNum(round);
    requests.on(now, {sent_one<FollowRequest>().number, ClusterId(5), gap, {}});
    requests.left_node(std::string(requests.complaint()));
  }
  EXPECT_EQ(std::get<FollowRequest>(sent_one<FollowRequest>().what).after, RoundNum(6));
}

TEST_F(ClientRequestsTest, ANodeThatWaitsForEntriesIsNotSilent) {
  requests.follow(now, RoundNum(5), {.wait = seconds(30)}, [](const Result& /*page*/) { FAIL(); });
  EXPECT_EQ(std::get<FollowRequest>(sent_one<FollowRequest>().what).wait, seconds(30));
  wait(seconds(31));
  EXPECT_EQ(requests.complaint(), "");
  wait(seconds(1));
  EXPECT_EQ(requests.complaint(), "no answer");
}

TEST_F(ClientRequestsTest, ADeniedUserTriesEachNodeOnce) {
  append();
  deny();
  open_session();  // This node admits the user, so the count begins anew.
  deny();
  EXPECT_TRUE(results.empty());
  requests.left_node("a:1: it is down");
  EXPECT_EQ(error_of(0).detail, "wrong password");
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
}

TEST_F(ClientRequestsTest, ADeniedUserCountsNamesAndNotTheirAddresses) {
  append();
  deny();
  requests.left_node("b:1 ([::1]:1): Connection refused", false);
  EXPECT_TRUE(results.empty());
  deny();
  EXPECT_EQ(error_of(0).detail, "wrong password");
}

TEST_F(ClientRequestsTest, AnAddressThatFailsDoesNotHideThatAllNodesAreOfAnotherCluster) {
  append_and_lose_the_node();
  for (const char* name : {"a:1", "b:1"}) {
    requests.left_node("[::1]:1: Connection refused", false);
    answer_as_wrong_node(name);
  }
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kWrongNode);
}

TEST_F(ClientRequestsTest, ADenialSaysNothingAboutAnEarlierCopy) {
  append_and_lose_the_node();
  deny();
  deny();
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

TEST_F(ClientRequestsTest, ADenialDoesNotEndTheWaitForCertainty) {
  ClientRequestOptions how;
  how.until_certain = true;
  append_and_lose_the_node(how);
  deny();
  deny();
  EXPECT_TRUE(results.empty());
}

// Otherwise it would belong to whichever cluster answers first.
TEST(ClientRequests, TheFirstRequestNamesTheClusterAlready) {
  const ClientOptions options{.nodes = {"a:1"}, .cluster = "bank", .cluster_id = ClusterId(5)};
  ClientRequests requests(options, 7);
  requests.ask(Timestamp(1), payload("query"), {}, [](const absl::StatusOr<Payload>&) {});
  const Request* const first = requests.next_to_send(Timestamp(1));
  ASSERT_NE(first, nullptr);
  EXPECT_EQ(first->name, "bank");
  EXPECT_EQ(first->cluster, ClusterId(5));
}

// Who wants no limit asks for the longest of all durations.
TEST(ClientRequests, EndlessPatienceIsLong) {
  const ClientOptions options{
      .nodes = {"a:1"}, .timeout = Duration::max(), .patience = Duration::max()};
  ClientRequests requests(options, 7);
  requests.ask(Timestamp(1), payload("query"), {}, [](const absl::StatusOr<Payload>&) {});
  for (int attempt = 0; attempt < 8; ++attempt) {
    const Request* const request = requests.next_to_send(Timestamp(1));
    ASSERT_NE(request, nullptr);
    EXPECT_GT(request->within, std::chrono::minutes(1));
    requests.tick(Timestamp(2));
    EXPECT_TRUE(requests.complaint().empty());
    requests.left_node("a:1: the connection is lost");
  }
}

TEST(ClientRequests, ANodeServesOnlyClientsOfItsCluster) {
  Request request{.number = 1, .name = {}, .cluster = {}, .what = AskRequest()};
  const auto kind = [&](ClusterId founded) {
    const auto refusal = misdirected(request, "bank", founded);
    return refusal.has_value() ? std::optional(refusal->kind) : std::nullopt;
  };
  EXPECT_EQ(kind(ClusterId(5)), std::nullopt);
  request.name = "bank";
  EXPECT_EQ(kind(ClusterId(5)), std::nullopt);
  EXPECT_EQ(kind(ClusterId()), std::nullopt);
  request.cluster = ClusterId(5);
  EXPECT_EQ(kind(ClusterId(5)), std::nullopt);
  EXPECT_EQ(kind(ClusterId(6)), AppendErrorKind::kWrongNode);
  EXPECT_EQ(kind(ClusterId()), AppendErrorKind::kNoState) << "it may be founded as another";
  request.name = "shop";
  EXPECT_EQ(kind(ClusterId(5)), AppendErrorKind::kWrongNode);
  AppendMessage copy;
  EXPECT_FALSE(copy.entry.is_first);
  request.what = copy;
  EXPECT_EQ(misdirected(request, "bank", ClusterId(5))->fate, Fate::kUnknown);
}

TEST_F(ClientRequestsTest, TheFirstAppendOpensASessionAndAllWaitForIt) {
  append();
  append();
  open_session();
  const std::vector<Request> appends = sent();
  ASSERT_EQ(appends.size(), 2u);
  for (std::uint64_t i = 0; i < 2; ++i) {
    const auto& message = std::get<AppendMessage>(appends[i].what);
    EXPECT_EQ(message.entry.session, kSession);
    EXPECT_EQ(message.entry.number, i + 1);
    EXPECT_TRUE(message.entry.is_first);
    answer(appends[i], payload("done"));
  }
  ASSERT_EQ(results.size(), 2u);
  EXPECT_TRUE(results[0].ok() && results[1].ok());
  EXPECT_TRUE(requests.idle());
}

// The cluster keeps the outcomes of what is not released, but not of any number of entries.
TEST_F(ClientRequestsTest, NotMoreIsSentThanTheClusterKeepsOutcomesOf) {
  for (int i = 0; i < 2000; ++i) append();
  open_session();
  const std::vector<Request> first = sent();
  EXPECT_LE(first.size() * (16u << 10), kOutcomeBytesMax) << "how large outcomes are is unknown";
  ASSERT_GE(first.size(), 8u);
  constexpr std::size_t kLarge = 10'000;
  for (const Request& request : first) answer(request, payload(std::string(kLarge, 'x')));
  const std::vector<Request> second = sent();
  EXPECT_EQ(second.size(), kOutcomeBytesMax / (kLarge + kOutcomeOverhead));
  // The cluster keeps the others as long as the client may still ask for the first.
  for (const Request& request : std::span(second).subspan(1))
    answer(request, payload(std::string(kLarge, 'x')));
  EXPECT_TRUE(sent().empty());
  answer(second[0], payload("x"));
  EXPECT_GE(sent().size(), second.size());
}

TEST_F(ClientRequestsTest, ANodeWorksOnABoundedNumber) {
  for (int i = 0; i < 10'000; ++i) append();
  open_session();
  for (std::vector<Request> all = sent(); !all.empty(); all = sent()) {
    EXPECT_LE(all.size(), 4096u);
    for (const Request& request : all) answer(request, {});
  }
  EXPECT_EQ(results.size(), 10'000u);
}

// A long answer over a slow link would never arrive if it was asked for again and again.
TEST_F(ClientRequestsTest, ANodeThatIsStillAnsweringIsNotLeft) {
  append();
  open_session();
  (void)sent();
  for (int i = 0; i < 8; ++i) {
    requests.heard(now);
    wait(milliseconds(400));
  }
  EXPECT_TRUE(requests.complaint().empty());
  wait(seconds(1));
  EXPECT_EQ(requests.complaint(), "no answer");
}

// Its limit may be lower than that of the node which took the entry.
TEST_F(ClientRequestsTest, WhereARepeatIsTooLongAnotherNodeIsAsked) {
  append_and_lose_the_node();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kTooLarge, Fate::kUnknown);
  EXPECT_TRUE(results.empty());
  EXPECT_FALSE(requests.complaint().empty());
  requests.left_node("b:1: too long");
  wait(milliseconds(100));
  answer(sent_one<AppendMessage>(), payload("outcome"));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_TRUE(results[0].ok());
}

// The port did not read it, so it cannot tell.
TEST_F(ClientRequestsTest, ARepeatThatAPortDoesNotReadMayHaveHappened) {
  append_and_lose_the_node();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kTooLarge, Fate::kDidNotHappen);
  EXPECT_TRUE(results.empty());
}

// The leader before it proposed the entry, and the next one takes only shorter ones.
TEST_F(ClientRequestsTest, AnUnknownFateStaysUnknownIfTheEntryIsTooLarge) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kTooLarge, Fate::kUnknown);
  wait(options.timeout + seconds(1));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

// A copy of the client used the number. Every other node would answer with the outcome of its
// entry.
TEST_F(ClientRequestsTest, ANumberThatAnotherEntryHasEndsTheAppend) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kInvalid, Fate::kUnknown, "another entry");
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
}

TEST_F(ClientRequestsTest, ALargeOutcomeDoesNotMakeTheClientSlowForEver) {
  const auto round_trip = [this](std::size_t outcome) {
    const std::vector<Request> all = sent();
    for (const Request& request : all) answer(request, Payload::copy_of(Bytes(outcome)));
    return all.size();
  };
  append();
  open_session();
  EXPECT_EQ(round_trip(200'000), 1u);
  for (int i = 0; i < 5000; ++i) append();
  int trips = 0;
  while (round_trip(8) > 0) ++trips;
  EXPECT_LT(trips, 100);
  EXPECT_EQ(results.size(), 5001u);
}

TEST_F(ClientRequestsTest, AnAppendWithAKeyIsNeverAFirstCopy) {
  append({.key = "k"});
  open_session();
  for (int attempt = 0; attempt < 2; ++attempt) {
    const Request copy = sent_one<AppendMessage>();
    EXPECT_EQ(std::get<AppendMessage>(copy.what).key, "k");
    EXPECT_FALSE(std::get<AppendMessage>(copy.what).entry.is_first);
    refuse(copy, AppendErrorKind::kOverloaded, Fate::kDidNotHappen);
    wait(milliseconds(200));
  }
}

TEST_F(ClientRequestsTest, WithAKeyOnlyARetryMakesTheFateCertain) {
  append_and_lose_the_node({.until_certain = true, .key = "k"});
  wait(options.timeout + seconds(1));
  const Request late = sent_one<AppendMessage>();
  EXPECT_FALSE(std::get<AppendMessage>(late.what).certain);
  refuse(late, AppendErrorKind::kDeadline, Fate::kUnknown);
  wait(seconds(1));
  EXPECT_TRUE(results.empty());
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kDecoration, Fate::kUnknown);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kDecoration);
}

TEST_F(ClientRequestsTest, AVerdictOnAKeyEndsEvenAnAppendThatWantsToBeCertain) {
  append_and_lose_the_node({.until_certain = true, .key = "old"});
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kKeyOutOfDate, Fate::kUnknown);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kKeyOutOfDate);
  append({.until_certain = true, .key = "used"});
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kReused, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(1).kind, AppendErrorKind::kReused);
  EXPECT_EQ(error_of(1).fate, Fate::kDidNotHappen);
}

// During an upgrade: the node that has a copy runs the newer program.
TEST_F(ClientRequestsTest, WhereARepeatCannotBeReadAnotherNodeIsAsked) {
  ClientRequestOptions certain;
  certain.until_certain = true;
  append_and_lose_the_node(certain);
  wait(options.timeout + seconds(1));
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kInvalid, Fate::kUnknown);
  EXPECT_FALSE(requests.complaint().empty());
  EXPECT_TRUE(results.empty());
  requests.left_node("b:1: cannot read it");
  wait(seconds(1));
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kInvalid, Fate::kUnknown);
  ASSERT_EQ(results.size(), 1u) << "no node is left to ask";
  EXPECT_EQ(append_error(results[0].status())->fate, Fate::kUnknown);
}

TEST(ClientMessages, AReasonMayBeLong) {
  Answer answer;
  answer.error = AppendError{.detail = std::string(5000, 'x')};
  const Bytes frame = frame_of(answer);
  Answer read;
  ASSERT_TRUE(decode(std::span(frame).subspan(kFrameHeadBytes), read));
  EXPECT_EQ(read.error->detail, answer.error->detail);
}

TEST_F(ClientRequestsTest, TheNextNodeGetsACopyOfWhatTheLastOneDidNotAnswer) {
  append();
  open_session();
  const Request first = sent_one<AppendMessage>();
  wait(options.patience + seconds(1));
  EXPECT_FALSE(requests.complaint().empty());
  requests.left_node("a:1: no answer");
  EXPECT_TRUE(requests.complaint().empty());
  const Request copy = sent_one<AppendMessage>();
  EXPECT_EQ(copy.number, first.number);
  EXPECT_EQ(std::get<AppendMessage>(copy.what).entry.number, 1u);
  EXPECT_FALSE(std::get<AppendMessage>(copy.what).entry.is_first);
}

// Then the next node may say so as well, without asking the log.
TEST_F(ClientRequestsTest, AnEntryThatDidNotHappenIsNewToTheNextNode) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kPassive, Fate::kDidNotHappen, "no memory");
  EXPECT_EQ(requests.complaint(), "no memory");
  requests.left_node("a:1: no memory");
  wait(seconds(1));
  EXPECT_TRUE(std::get<AppendMessage>(sent_one<AppendMessage>().what).entry.is_first);
}

TEST_F(ClientRequestsTest, AShortTimeoutIsNotTheNodesFault) {
  append();
  open_session();
  const Request patient = sent_one<AppendMessage>();
  ClientRequestOptions hasty;
  hasty.timeout = milliseconds(20);
  append(hasty);
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kDeadline, Fate::kUnknown);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kDeadline);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  EXPECT_TRUE(requests.complaint().empty()) << "the other request goes on at this node";
  answer(patient, payload("done"));
  EXPECT_TRUE(results.at(1).ok());
}

TEST_F(ClientRequestsTest, ANodeThatHadEnoughTimeIsLeft) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kDeadline, Fate::kUnknown, "no majority");
  EXPECT_EQ(requests.complaint(), "no majority");
  EXPECT_TRUE(results.empty());
}

TEST_F(ClientRequestsTest, AnAppendSaysWhyItGotNoSession) {
  ClientRequestOptions hasty;
  hasty.timeout = seconds(2);
  append(hasty);
  refuse(sent_one<OpenRequest>(), AppendErrorKind::kOverloaded, Fate::kDidNotHappen, "too many");
  wait(seconds(3));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kDeadline);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(0).detail, "no session could be opened: too many");
}

TEST_F(ClientRequestsTest, WithoutHopeOfASessionAnAppendEndsAtOnce) {
  append();
  refuse(sent_one<OpenRequest>(), AppendErrorKind::kUnacceptable, Fate::kDidNotHappen, "never");
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).detail, "no session could be opened: never");
}

TEST_F(ClientRequestsTest, TheSessionIsRenewedBeforeTheClusterMayHaveForgottenIt) {
  append();
  open_session();
  answer(sent_one<AppendMessage>(), payload("done"));
  now = now.after(options.session_timeout / 2);
  append();
  open_session();
  const Request second = sent_one<AppendMessage>();
  EXPECT_EQ(std::get<AppendMessage>(second.what).entry.number, 2u);
  EXPECT_EQ(std::get<AppendMessage>(second.what).entry.released_below, 2u);
}

TEST_F(ClientRequestsTest, AfterItsTimeoutAnAppendEndsUnlessTheCallerWantsToBeCertain) {
  for (const bool certain : {false, true}) {
    ClientRequestOptions request;
    request.until_certain = certain;
    append(request);
  }
  open_session();
  EXPECT_EQ(sent().size(), 2u);
  requests.left_node("a:1: no answer");
  wait(options.timeout + milliseconds(10));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  EXPECT_EQ(error_of(0).detail, "a:1: no answer");
  const Request last = sent_one<AppendMessage>();
  EXPECT_TRUE(std::get<AppendMessage>(last.what).certain);
  refuse(last, AppendErrorKind::kClosed, Fate::kDidNotHappen);
  EXPECT_EQ(error_of(1).fate, Fate::kDidNotHappen);
}

// It would wait for ever otherwise: no log tells of an entry that was never sent.
TEST_F(ClientRequestsTest, WhatWasNeverSentIsCertain) {
  ClientRequestOptions certain;
  certain.until_certain = true;
  append(certain);
  wait(options.timeout + milliseconds(10));
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
}

// The cluster is gone, or has none of these nodes any more.
TEST_F(ClientRequestsTest, IfAllNodesAreOfAnotherClusterTheClientCannotBeCertain) {
  ClientRequestOptions certain;
  certain.until_certain = true;
  append(certain);
  open_session();
  EXPECT_EQ(sent().size(), 1u);
  requests.left_node("a:1: no answer");
  wait(options.timeout + milliseconds(10));
  answer_as_wrong_node("b:1");
  EXPECT_TRUE(results.empty()) << "the other node may know";
  answer_as_wrong_node("a:1");
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kWrongNode);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  EXPECT_EQ(error_of(0).detail, "it belongs to another cluster");
  EXPECT_TRUE(requests.idle());
}

// No retry cures that, so the caller does not wait for the time-out. But one address may lead to
// several nodes.
TEST_F(ClientRequestsTest, WhereAllNodesAreOfAnotherClusterARequestEndsSoon) {
  const auto refuse_all = [this] {
    refuse(sent_one<OpenRequest>(), AppendErrorKind::kWrongNode, Fate::kDidNotHappen, "another");
    EXPECT_FALSE(requests.complaint().empty()) << "the next request begins with another node";
    requests.left_node("a:1: another");
    wait(options.patience);
  };
  for (std::size_t request = 0; request < 2; ++request) {
    append();
    refuse_all();
    EXPECT_EQ(results.size(), request) << "the other node may be of the right cluster";
    refuse_all();
    ASSERT_EQ(results.size(), request + 1);
    EXPECT_EQ(error_of(request).kind, AppendErrorKind::kWrongNode);
    EXPECT_EQ(error_of(request).fate, Fate::kDidNotHappen);
    EXPECT_EQ(error_of(request).detail, "no session could be opened: another");
  }
}

TEST_F(ClientRequestsTest, AFirstCopyThatAllNodesRefuseDidNotHappen) {
  append();
  open_session();
  for (int node = 0; node < 2; ++node) {
    const Request copy = sent_one<AppendMessage>();
    EXPECT_TRUE(std::get<AppendMessage>(copy.what).entry.is_first);
    refuse(copy, AppendErrorKind::kWrongNode, Fate::kDidNotHappen, "another");
    requests.left_node("a:1: another");
    wait(options.patience);
  }
  ASSERT_EQ(results.size(), 1u);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kWrongNode);
  EXPECT_EQ(error_of(0).fate, Fate::kDidNotHappen);
}

// One node of two was given to another cluster, and the other one is down for a while.
TEST_F(ClientRequestsTest, ANodeThatIsDownMayKnowWhatTheOthersCannot) {
  ClientRequestOptions certain;
  certain.until_certain = true;
  append(certain);
  open_session();
  EXPECT_EQ(sent().size(), 1u);
  requests.left_node("b:1: no answer");
  wait(options.timeout + milliseconds(10));
  for (int lap = 0; lap < 3; ++lap) {
    answer_as_wrong_node("a:1");
    requests.left_node("b:1: connection refused");
  }
  ASSERT_TRUE(results.empty());
  requests.left_node("a:1: connection refused");
  wait(seconds(1));
  answer(sent_one<AppendMessage>(), payload("done"));
  EXPECT_TRUE(results.at(0).ok());
}

TEST_F(ClientRequestsTest, ALostSessionIsReplaced) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kSessionEnded, Fate::kUnknown);
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kSessionEnded);
  append();
  const SessionId next{ClusterId(5), {RoundNum(20), 0}};
  answer(sent_one<OpenRequest>(), encode(next));
  const Request second = sent_one<AppendMessage>();
  EXPECT_EQ(std::get<AppendMessage>(second.what).entry.session, next);
  EXPECT_EQ(std::get<AppendMessage>(second.what).entry.number, 1u);
}

// Its numbers are others' there. An entry that is still asked for would be released, and dropped.
TEST_F(ClientRequestsTest, WhatEndsInTheLastSessionSettlesNothingInTheNext) {
  for (int i = 0; i < 3; ++i) append();
  open_session();
  const std::vector<Request> last = sent();
  ASSERT_EQ(last.size(), 3u);
  refuse(last[2], AppendErrorKind::kSessionEnded, Fate::kUnknown);
  append();
  append();
  const SessionId next{ClusterId(5), {RoundNum(20), 0}};
  answer(sent_one<OpenRequest>(), encode(next));
  const std::vector<Request> open = sent();
  ASSERT_EQ(open.size(), 2u);
  refuse(last[0], AppendErrorKind::kSessionEnded, Fate::kUnknown);
  refuse(last[1], AppendErrorKind::kSessionEnded, Fate::kDidNotHappen);
  wait(milliseconds(20));
  answer(sent_one<OpenRequest>(), encode(next));
  const SessionEntry anew = std::get<AppendMessage>(sent_one<AppendMessage>().what).entry;
  EXPECT_EQ(anew.number, 3u);
  EXPECT_EQ(anew.released_below, 1u);
  answer(open[0], payload("done"));
  append();
  const SessionEntry later = std::get<AppendMessage>(sent_one<AppendMessage>().what).entry;
  EXPECT_EQ(later.released_below, 2u);
}

// It waited for longer than its session lasted, and no node had it.
TEST_F(ClientRequestsTest, WhatHadNoEffectGoesIntoTheNextSession) {
  append();
  open_session();
  refuse(sent_one<AppendMessage>(), AppendErrorKind::kSessionEnded, Fate::kDidNotHappen);
  EXPECT_TRUE(results.empty());
  wait(milliseconds(20));
  const SessionId next{ClusterId(5), {RoundNum(20), 0}};
  answer(sent_one<OpenRequest>(), encode(next));
  const Request second = sent_one<AppendMessage>();
  EXPECT_EQ(std::get<AppendMessage>(second.what).entry.session, next);
  EXPECT_TRUE(std::get<AppendMessage>(second.what).entry.is_first);
}

TEST_F(ClientRequestsTest, ClosingEndsWhatWaitsAndThenTheSession) {
  append();
  open_session();
  EXPECT_EQ(sent().size(), 1u);
  std::optional<absl::Status> closed;
  requests.close(now, [&](absl::Status status) { closed = std::move(status); });
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kShutDown);
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  const Request end = sent_one<EndRequest>();
  EXPECT_EQ(std::get<EndRequest>(end.what).session, kSession);
  EXPECT_FALSE(closed.has_value());
  answer(end, {});
  EXPECT_TRUE(closed.has_value() && closed->ok());
  append();
  EXPECT_EQ(error_of(1).kind, AppendErrorKind::kShutDown);
  EXPECT_EQ(error_of(1).fate, Fate::kDidNotHappen);
}

// A program closes its client, and then destroys it without waiting.
TEST_F(ClientRequestsTest, ClosingTwiceEndsTheSessionOnceAndBothHearOfIt) {
  append();
  open_session();
  answer(sent_one<AppendMessage>(), payload("done"));
  std::vector<absl::Status> closed;
  const auto note = [&](absl::Status status) { closed.push_back(std::move(status)); };
  requests.close(now, note);
  requests.close(now, note);
  requests.close(now, {});
  EXPECT_TRUE(closed.empty());
  answer(sent_one<EndRequest>(), {});
  ASSERT_EQ(closed.size(), 2u);
  EXPECT_TRUE(closed[0].ok() && closed[1].ok()) << closed[0];
  EXPECT_TRUE(requests.idle());
}

// The cluster would keep a session that no client knows until its time-out.
TEST_F(ClientRequestsTest, ASessionThatIsBeingOpenedIsEndedOnceItIsOpen) {
  append();
  const Request open = sent_one<OpenRequest>();
  std::optional<absl::Status> closed;
  requests.close(now, [&](absl::Status status) { closed = std::move(status); });
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kShutDown);
  EXPECT_FALSE(closed.has_value());
  answer(open, encode(kSession));
  const Request end = sent_one<EndRequest>();
  EXPECT_EQ(std::get<EndRequest>(end.what).session, kSession);
  EXPECT_FALSE(closed.has_value());
  answer(end, {});
  EXPECT_TRUE(closed.has_value() && closed->ok());
}

TEST_F(ClientRequestsTest, ClosingSaysWhereASessionMayBeLeft) {
  append();
  EXPECT_EQ(sent().size(), 1u);
  std::optional<absl::Status> closed;
  requests.close(now, [&](absl::Status status) { closed = std::move(status); });
  wait(options.patience * 2 + milliseconds(10));
  ASSERT_TRUE(closed.has_value());
  EXPECT_EQ(closed->code(), absl::StatusCode::kUnavailable);
  EXPECT_TRUE(requests.idle());
}

TEST_F(ClientRequestsTest, ClosingWaitsForNoSessionThatWasNeverAskedFor) {
  append();
  std::optional<absl::Status> closed;
  requests.close(now, [&](absl::Status status) { closed = std::move(status); });
  EXPECT_TRUE(closed.has_value() && closed->ok());
  EXPECT_TRUE(requests.idle());
}

// The program may be about to end.
TEST_F(ClientRequestsTest, ADestroyedClientEndsItsSessionWithinOnePatience) {
  append();
  open_session();
  requests.close(now, {});
  EXPECT_EQ(std::get<EndRequest>(sent_one<EndRequest>().what).session, kSession);
  wait(options.patience);
  requests.tick(now);
  EXPECT_TRUE(requests.idle());
}

}  // namespace
}  // namespace synod::client_detail
