#include <type_traits>

#include <gtest/gtest.h>

#include <synod/detail/typed_append.hpp>

#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

struct Pay {
  using Result = double;
  std::int64_t amount = 0;

  [[nodiscard]] Payment entry() const {
    if (amount < 0) throw std::runtime_error("nothing to pay");
    return {amount, ""};
  }
  static Result project(const Sum::Outcome& outcome) {
    if (outcome == 13) throw std::runtime_error("unlucky");
    return static_cast<double>(outcome) / 2;
  }
};
struct Other {};

static_assert(Appendable<Payment, Sum> && Appendable<Pay, Sum> && !Appendable<Other, Sum>);
static_assert(!Appendable<Pay, Ledger>, "It projects another type of outcome.");
static_assert(std::is_same_v<AppendResult<Payment, Sum>, std::int64_t>);
static_assert(std::is_same_v<AppendResult<Pay, Sum>, double>);

// What a waiting append is told.
template <class S, class R>
class Told {
 public:
  using Result = absl::StatusOr<AppendResult<R, S>>;

  explicit Told(StateAdapter<S>& adapter) : pending_(adapter) {
    pending_.add_call({}, {}, HeldHandler<Keep, Result>(Keep{&result}));
    adapter.keep_outcomes_of({kOwn, 0});
  }
  void complete(const absl::StatusOr<AppendReceipt>& receipt) {
    EXPECT_TRUE(pending_.complete(0, {receipt}));
    EXPECT_FALSE(result.has_value());
    pending_.deliver(0);
  }

  std::optional<Result> result;

 private:
  struct Keep {
    std::optional<Result>* place;
    void operator()(Result told) { *place = std::move(told); }
  };
  TypedCalls<S, R, HeldHandler<Keep, Result>> pending_;
};

// The first entry of this node that took effect.
const AppendReceipt kReceipt{id_of(1), RoundNum(1), {}};

absl::Status failure(AppendErrorKind kind, Fate fate) {
  return to_status({.kind = kind, .fate = fate});
}

TEST(TypedAppend, AnEntryGivesItsOutcome) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Told<Sum, Payment> told(adapter);
  (void)adapter.apply(RoundNum(1), payment(1, 5));
  told.complete(kReceipt);
  ASSERT_TRUE(told.result.has_value() && told.result->ok());
  EXPECT_EQ(**told.result, 5);
}

TEST(TypedAppend, ACommandGivesAResultOfItsOwnType) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Told<Sum, Pay> told(adapter);
  (void)adapter.apply(RoundNum(1), payment(1, 5));
  told.complete(kReceipt);
  ASSERT_TRUE(told.result.has_value() && told.result->ok());
  EXPECT_EQ(**told.result, 2.5);
}

TEST(TypedAppend, AProjectionThatThrowsHappenedAllTheSame) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Told<Sum, Pay> told(adapter);
  (void)adapter.apply(RoundNum(1), payment(1, 13));
  told.complete(kReceipt);
  ASSERT_TRUE(told.result.has_value());
  const auto error = append_error(told.result->status());
  ASSERT_TRUE(error.has_value());
  EXPECT_EQ(error->fate, Fate::kHappened);
  EXPECT_EQ(error->detail, "project() threw: unlucky");
}

// A snapshot passed over its round.
TEST(TypedAppend, ARepeatWhoseOutcomeWasNotSeenEndsInAlreadyApplied) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Told<Sum, Payment> told(adapter);
  AppendReceipt unseen = kReceipt;
  unseen.repeat = true;
  unseen.round = RoundNum();
  told.complete(unseen);
  ASSERT_TRUE(told.result.has_value());
  const auto error = append_error(told.result->status());
  ASSERT_TRUE(error.has_value());
  EXPECT_EQ(error->kind, AppendErrorKind::kAlreadyApplied);
  EXPECT_EQ(error->fate, Fate::kHappened);
}

// A newer node wrote it, for instance.
TEST(TypedAppend, ARepeatWhoseOutcomeCannotBeReadHappenedAllTheSame) {
  StateAdapter<Sum> adapter(std::make_unique<Sum>());
  Told<Sum, Payment> told(adapter);
  AppendReceipt repeat = kReceipt;
  repeat.repeat = true;
  repeat.kept_outcome = Payload::copy_of("?");
  told.complete(repeat);
  ASSERT_TRUE(told.result.has_value());
  const auto error = append_error(told.result->status());
  ASSERT_TRUE(error.has_value());
  EXPECT_EQ(error->kind, AppendErrorKind::kAlreadyApplied);
  EXPECT_EQ(error->fate, Fate::kHappened);
}

TEST(TypedAppend, AFailureIsPassedOnAndNothingIsKept) {
  StateAdapter<Ledger> adapter(std::make_unique<Ledger>());
  Told<Ledger, Payment> told(adapter);
  told.complete(failure(AppendErrorKind::kLost, Fate::kDidNotHappen));
  ASSERT_TRUE(told.result.has_value());
  const auto error = append_error(told.result->status());
  ASSERT_TRUE(error.has_value());
  EXPECT_EQ(error->kind, AppendErrorKind::kLost);
}

TEST(TypedAppend, ACommandThatMakesNoEntrySaysWhy) {
  Entry entry;
  EXPECT_EQ((append_request::encode<Pay, Sum>(Pay{-1}, entry)),
            "making the entry threw: nothing to pay");
  EXPECT_EQ((append_request::encode<Pay, Sum>(Pay{4}, entry)), "");
  EXPECT_TRUE(entry.id.is_nil()) << "The node numbers it.";
  EXPECT_EQ(entry.payload, payment(1, 4).payload);
}

}  // namespace
}  // namespace synod::test
