// Holds with every subset: CMake says which decorations it built, and which it left out.
#include <synod/decorations/recommended.hpp>

#include <algorithm>
#include <sstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace synod::testing {
namespace {

using ::testing::HasSubstr;
using DecorationNames = std::vector<std::string>;

DecorationNames names_in(const std::string& text) {
  DecorationNames names;
  std::istringstream in(text);
  for (std::string name; std::getline(in, name, ',');) names.push_back(name);
  return names;
}

DecorationNames names_chosen_by(const DecorationChoice& choice) {
  DecorationNames names;
  const DecorationList list = choose_decorations(choice).value();
  for (const auto& decoration : list) names.emplace_back(decoration->name());
  return names;
}

std::string refusal_of(const DecorationChoice& choice) {
  const absl::Status status = choose_decorations(choice).status();
  EXPECT_EQ(status.code(), absl::StatusCode::kInvalidArgument);
  return std::string(status.message());
}

DecorationNames those_built(DecorationNames names) {
  const DecorationNames built = names_in(SYNOD_BUILT);
  std::erase_if(names, [&](const auto& name) { return std::ranges::count(built, name) == 0; });
  return names;
}

TEST(RecommendedTest, OneCallGivesANodeTheSetInItsOrder) {
  struct NamingNode {
    void decorate(std::unique_ptr<Decoration> decoration) {
      names.emplace_back(decoration->name());
    }
    DecorationNames names;
  } node;
  decorate_recommended(node);
  EXPECT_EQ(node.names, those_built({"track_leadership", "heartbeats", "catch_up",
                                     "ensure_leadership", "verification", "outcome_check",
                                     "delegation", "membership", "window", "leases"}));
  EXPECT_EQ(node.names, names_chosen_by({}));
}

TEST(RecommendedTest, TheTableHasEachDecorationThatIsBuilt) {
  EXPECT_THAT(names_chosen_by({.with = "all"}),
              ::testing::UnorderedElementsAreArray(names_in(SYNOD_BUILT)));
}

TEST(RecommendedTest, ANameOverrulesAll) {
  EXPECT_EQ(names_chosen_by({.without = "all"}), DecorationNames{});
  for (const std::string& name : names_in(SYNOD_BUILT)) {
    EXPECT_EQ(names_chosen_by({.with = name, .without = "all"}), DecorationNames{name});
    DecorationNames others = names_chosen_by({.with = "all"});
    std::erase(others, name);
    EXPECT_EQ(names_chosen_by({.with = "all", .without = name}), others);
  }
}

TEST(RecommendedTest, TheOrderOfTheNamesDoesNotMatter) {
  EXPECT_EQ(names_chosen_by({.with = SYNOD_BUILT}), names_chosen_by({.with = "all"}));
}

TEST(RecommendedTest, RefusesAnUnknownNameAndListsTheKnownOnes) {
  EXPECT_THAT(refusal_of({.without = "heartbeats,hartbeats"}), HasSubstr("'hartbeats'"));
  for (const std::string& name : names_in(SYNOD_BUILT)) {
    EXPECT_THAT(refusal_of({.with = "nonsense"}), HasSubstr(name));
  }
}

TEST(RecommendedTest, RefusesAContradiction) {
  EXPECT_THAT(refusal_of({.with = "catch_up", .without = "catch_up"}), HasSubstr("both"));
}

TEST(RecommendedTest, NamesTheOptionOfADecorationThatIsNotBuilt) {
  EXPECT_EQ(names_chosen_by({.without = SYNOD_LEFT_OUT}), names_chosen_by({}));
  for (const std::string& name : names_in(SYNOD_LEFT_OUT)) {
    std::string option = "SYNOD_";
    for (const char letter : name) option += static_cast<char>(std::toupper(letter));
    EXPECT_THAT(refusal_of({.with = name}), HasSubstr(option));
  }
}

struct Tunable final : Decoration {
  struct Options {
    int setting = 0;
  };
  explicit Tunable(Options given) : options(given) {}
  std::string_view name() const override { return "tunable"; }
  Options options;
};

TEST(RecommendedTest, OtherOptionsKeepADecorationInItsPlaceAndAddNone) {
  DecorationList list = recommended_decorations();
  const std::size_t size = list.size();
  EXPECT_EQ(set_options<Tunable>(list, {.setting = 1}), nullptr);
  list.insert(list.begin(), std::make_unique<Tunable>(Tunable::Options{}));
  const Tunable* const tuned = set_options<Tunable>(list, {.setting = 2});
  ASSERT_EQ(tuned, list.front().get());
  EXPECT_EQ(tuned->options.setting, 2);
  EXPECT_EQ(list.size(), size + 1);
}

}  // namespace
}  // namespace synod::testing
