#include "calculator.hpp"

#include <gtest/gtest.h>

#include <bit>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <string>
#include <variant>
#include <vector>

#include <synod/guarded_archive.hpp>

namespace calculator {
namespace {

using synod::ApplyContext;
using synod::EntryId;
using synod::RoundNum;

constexpr double kInfinity = std::numeric_limits<double>::infinity();

EntryId id_of(std::uint64_t number) { return {{RoundNum(7), 0}, number}; }

Result apply(Calculator& state, std::uint64_t round, OperationKind kind, double operand) {
  return state.apply({RoundNum(round), id_of(round)}, Operation(kind, operand));
}

TEST(Calculator, CalculatesAndSaysTheRound) {
  Calculator state;
  EXPECT_EQ(apply(state, 1, OperationKind::kAdd, 5), (Result{5, RoundNum(1), Refusal::kNone}));
  EXPECT_EQ(apply(state, 2, OperationKind::kMul, 3), (Result{15, RoundNum(2), Refusal::kNone}));
  state.skip(RoundNum(3));
  EXPECT_EQ(apply(state, 4, OperationKind::kSub, 1), (Result{14, RoundNum(4), Refusal::kNone}));
  EXPECT_EQ(apply(state, 5, OperationKind::kDiv, 2), (Result{7, RoundNum(5), Refusal::kNone}));
  EXPECT_EQ(state.answer({}).value, 7);
  EXPECT_EQ(state.answer({}).operations, 4u);
  EXPECT_EQ(state.answer({}).round, RoundNum(5));
}

TEST(Calculator, RemembersAnIdForItsRoundsAndOnlyThenNeedsAnotherFormat) {
  const Operation operation(OperationKind::kAdd, 5, {.high = 1, .low = 2});
  Calculator first;
  const Result result = first.apply({RoundNum(1), id_of(1)}, operation);
  synod::Bytes bytes;
  ASSERT_TRUE(synod::encode_value(first, bytes));
  Calculator state;
  ASSERT_EQ(synod::decode_value(bytes, state), "");
  EXPECT_EQ(state.apply({RoundNum(1 + kRememberedRounds), id_of(2)}, operation), result);
  state.skip(RoundNum(2 + kRememberedRounds));
  bytes.clear();
  ASSERT_TRUE(synod::encode_value(state, bytes));
  EXPECT_EQ(bytes.front(), std::byte{2});
  EXPECT_EQ(state.apply({RoundNum(3 + kRememberedRounds), id_of(3)}, operation).value, 10);
}

struct Refused {
  OperationKind kind;
  double operand;
  Refusal refusal;
};

class Refusing : public ::testing::TestWithParam<Refused> {};

TEST_P(Refusing, ChangesNothing) {
  const auto [kind, operand, refusal] = GetParam();
  Calculator state;
  apply(state, 1, OperationKind::kAdd, std::numeric_limits<double>::max());
  const double before = state.answer({}).value;
  const Result result = apply(state, 2, kind, operand);
  EXPECT_EQ(result.refusal, refusal);
  EXPECT_EQ(result.value, before);
  EXPECT_EQ(state.answer({}).value, before);
  EXPECT_EQ(state.answer({}).operations, 1u);
}

INSTANTIATE_TEST_SUITE_P(
    All, Refusing,
    ::testing::Values(Refused{OperationKind::kDiv, 0.0, Refusal::kDivisionByZero},
                      Refused{OperationKind::kDiv, -0.0, Refusal::kDivisionByZero},
                      Refused{OperationKind::kAdd, kInfinity, Refusal::kOperandNotFinite},
                      Refused{OperationKind::kDiv, -kInfinity, Refusal::kOperandNotFinite},
                      Refused{OperationKind::kMul, std::nan(""), Refusal::kOperandNotFinite},
                      Refused{OperationKind::kMul, 2.0, Refusal::kResultNotFinite},
                      Refused{OperationKind::kDiv, 0.25, Refusal::kResultNotFinite},
                      Refused{OperationKind::kAdd, std::numeric_limits<double>::max(),
                              Refusal::kResultNotFinite},
                      Refused{OperationKind::kSub, -std::numeric_limits<double>::max(),
                              Refusal::kResultNotFinite}));

// A client could otherwise put it into the log, and no node could apply it.
TEST(Calculator, AnOperationOfANewerProgramDoesNotDecode) {
  synod::Bytes bytes;
  ASSERT_TRUE(synod::encode_value(Operation(OperationKind::kDiv, 1), bytes));
  Operation operation;
  EXPECT_EQ(synod::decode_value(bytes, operation), "");
  ASSERT_EQ(bytes[0], std::byte{3});
  bytes[0] = std::byte{4};
  EXPECT_NE(synod::decode_value(bytes, operation).find("unknown kind"), std::string::npos);
}

TEST(Calculator, GoesOnFromItsSnapshotAsIfItHadNeverStopped) {
  Calculator state;
  for (std::uint64_t round = 1; round <= 4; ++round) {
    apply(state, round, OperationKind::kAdd, 0.1 * static_cast<double>(round));
  }
  apply(state, 5, OperationKind::kDiv, 0);
  synod::Bytes bytes;
  ASSERT_TRUE(synod::encode_value(state, bytes));
  Calculator copy;
  ASSERT_EQ(synod::decode_value(bytes, copy), "");
  EXPECT_EQ(copy.digest(), state.digest());
  for (std::uint64_t round = 6; round <= 9; ++round) {
    EXPECT_EQ(apply(copy, round, OperationKind::kMul, 1.7),
              apply(state, round, OperationKind::kMul, 1.7));
    EXPECT_EQ(copy.digest(), state.digest());
  }
  EXPECT_EQ(copy.answer({}).operations, state.answer({}).operations);
}

TEST(Calculator, RefusesASnapshotThatIsCutOrOfAnotherVersion) {
  Calculator state;
  apply(state, 1, OperationKind::kAdd, 1);
  synod::Bytes bytes;
  ASSERT_TRUE(synod::encode_value(state, bytes));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    Calculator copy;
    EXPECT_NE(synod::decode_value(std::span(bytes).first(size), copy), "") << size;
  }
  bytes[0] = std::byte{1};
  Calculator copy;
  EXPECT_NE(synod::decode_value(bytes, copy), "");
}

TEST(Calculator, TellsDifferentHistoriesApart) {
  Calculator one;
  Calculator other;
  apply(one, 1, OperationKind::kAdd, 2);
  apply(other, 1, OperationKind::kAdd, 1);
  apply(one, 2, OperationKind::kAdd, 1);
  apply(other, 2, OperationKind::kAdd, 2);
  EXPECT_EQ(one.answer({}).value, other.answer({}).value);
  EXPECT_NE(one.digest(), other.digest());
}

TEST(ToText, IsTheShortestThatReadsBack) {
  EXPECT_EQ(to_text(0.1), "0.1");
  EXPECT_EQ(to_text(7), "7");
  EXPECT_EQ(to_text(-0.0), "-0");
  EXPECT_EQ(to_text(0.1 + 0.2), "0.30000000000000004");
  EXPECT_EQ(to_text(1e300), "1e+300");
  for (const double value : {1.0 / 3.0, 5e-324, 1.7976931348623157e308, -123456789.125}) {
    EXPECT_EQ(std::bit_cast<std::uint64_t>(std::strtod(to_text(value).c_str(), nullptr)),
              std::bit_cast<std::uint64_t>(value));
  }
}

}  // namespace
}  // namespace calculator
