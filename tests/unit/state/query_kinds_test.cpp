// Which answer() and waits_for() a kind of query gets.
#include <optional>
#include <type_traits>
#include <variant>

#include <gtest/gtest.h>

#include <synod/database.hpp>
#include <synod/state.hpp>

namespace synod::query_kinds_test {

struct Size {};
struct Secret {};

struct ByKind {
  using Query = std::variant<Size, Secret>;
  [[nodiscard]] static int answer(const Size& /*query*/) { return 1; }
  [[nodiscard]] static bool answer(const Caller& caller, const Secret& /*query*/) {
    return caller.is_server();
  }
};
static_assert(AnswersByKind<ByKind> && AnswersByCaller<ByKind> && !LetsQueriesWait<ByKind>);
static_assert(std::is_same_v<AnswerOf<ByKind, Secret>::Type, bool>);
static_assert(QueryFor<Size, ByKind> && !QueryFor<ByKind::Query, ByKind>);

struct Incomplete {
  using Query = std::variant<Size, Secret>;
  [[nodiscard]] int answer(const Size& query) const;
};
static_assert(!AnswersQueries<Incomplete>);

// Its clients get one type of answer, as they always have.
struct Whole : ByKind {
  using ByKind::answer;
  [[nodiscard]] double answer(const Query& query) const;
};
static_assert(!AnswersByKind<Whole> && QueryFor<Size, Whole> && !AnswersByCaller<Whole>);
static_assert(std::is_same_v<AnswerOf<Whole, Size>::Type, double>);

struct Stored {
  struct Database : synod::Database {
    struct View {
      int rows = 0;
    };
  };
  using Query = std::variant<Size, Secret>;
  [[nodiscard]] static int answer(const Size& /*query*/, Database::View& view) { return view.rows; }
  [[nodiscard]] static int answer(const Secret& /*query*/) { return -1; }
  [[nodiscard]] static std::optional<QueryTopic> waits_for(const Size& /*query*/,
                                                           Database::View& view) {
    return view.rows == 0 ? std::optional<QueryTopic>("rows") : std::nullopt;
  }
};
static_assert(AnswersByKind<Stored> && AnswersFromDatabase<Stored> && WaitsInDatabase<Stored> &&
              !AnswersByCaller<Stored>);

TEST(QueryKinds, OnlyTheKindThatAsksGetsTheCaller) {
  const auto number = [](auto answer) { return static_cast<int>(answer); };
  EXPECT_EQ(with_answer(ByKind(), Caller::client("ann"), Size(), number), 1);
  EXPECT_EQ(with_answer(ByKind(), Caller::client("ann"), Secret(), number), 0);
  EXPECT_EQ(with_answer(ByKind(), Caller::server(), Secret(), number), 1);
}

TEST(QueryKinds, OnlyTheKindThatAsksGetsTheViewOrWaits) {
  const Stored state;
  Stored::Database::View view;
  EXPECT_TRUE(call_waits_for(state, {}, Size(), view).has_value());
  EXPECT_FALSE(call_waits_for(state, {}, Secret(), view).has_value());
  view.rows = 3;
  const auto same = [](int answer) { return answer; };
  EXPECT_EQ(with_answer(state, {}, Size(), same, view), 3);
  EXPECT_EQ(with_answer(state, {}, Secret(), same, view), -1);
}

}  // namespace synod::query_kinds_test
