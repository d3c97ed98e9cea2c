#include "lines.hpp"

#include <gtest/gtest.h>

#include <cmath>
#include <string>
#include <variant>
#include <vector>

namespace calculator {
namespace {

using synod::Duration;
using synod::RoundNum;

Calculation calculation(std::string_view line) {
  const Request request = parse_request(line);
  const auto* found = std::get_if<Calculation>(&request);
  EXPECT_NE(found, nullptr) << line;
  return found == nullptr ? Calculation{} : *found;
}

TEST(ParseRequest, ReadsEachOperationByNameAndBySign) {
  const std::vector<std::pair<std::string, OperationKind>> words = {
      {"add", OperationKind::kAdd}, {"+", OperationKind::kAdd},   {"sub", OperationKind::kSub},
      {"-", OperationKind::kSub},   {"mul", OperationKind::kMul}, {"*", OperationKind::kMul},
      {"div", OperationKind::kDiv}, {"/", OperationKind::kDiv}};
  for (const auto& [word, kind] : words) {
    EXPECT_EQ(calculation(word + " 2.5").kind, kind) << word;
    EXPECT_EQ(calculation(word + " 2.5").operand, 2.5) << word;
  }
}

TEST(ParseRequest, ReadsAnIdAndALastRound) {
  const OperationId id{.high = 0x0123456789abcdef, .low = 0xa};
  EXPECT_EQ(calculation("add 1 id=01234567-89ab-cdef-0000-00000000000A").id, id);
  EXPECT_EQ(calculation("add 1 id=0123456789abcdef000000000000000a").id, id);
  EXPECT_EQ(calculation("add 1 before=7").before, RoundNum(7));
  for (const std::string wrong :
       {"id=", "id=00000000000000000000000000000000", "id=0123456789abcdef000000000000000g",
        "id=0123456-789ab-cdef-0000-00000000000a", "id=-123456789abcdef000000000000000a",
        "before=x"}) {
    EXPECT_TRUE(std::holds_alternative<NotUnderstood>(parse_request("add 1 " + wrong))) << wrong;
  }
}

TEST(ParseRequest, ReadsOperands) {
  EXPECT_EQ(calculation("add -5").operand, -5);
  EXPECT_EQ(calculation("add +5").operand, 5);
  EXPECT_EQ(calculation(" \t add   1e3\t").operand, 1000);
  EXPECT_TRUE(std::isinf(calculation("add inf").operand));
  EXPECT_TRUE(std::isnan(calculation("add nan").operand));
}

TEST(ParseRequest, ReadsOptions) {
  const Calculation plain = calculation("add 5");
  EXPECT_FALSE(plain.as.has_value());
  EXPECT_FALSE(plain.certain);
  EXPECT_EQ(plain.within, Duration::zero());
  const Calculation full =
      calculation("add 5 within=500ms certain as=91113f853340618d-17-0000000a.2");
  ASSERT_TRUE(full.as.has_value());
  EXPECT_EQ(full.as->session,
            (synod::SessionId{synod::ClusterId(0x91113f853340618d), {RoundNum(17), 10}}));
  EXPECT_EQ(full.as->number, 2u);
  EXPECT_EQ(full.as->released_below, 2u);
  EXPECT_TRUE(full.certain);
  EXPECT_EQ(full.within, std::chrono::milliseconds(500));
}

TEST(ParseRequest, ReadsTheOthers) {
  EXPECT_EQ(std::get<Value>(parse_request("value")).consistency, synod::kLinearizable);
  EXPECT_EQ(std::get<Value>(parse_request("value stale")).consistency, synod::kStale);
  EXPECT_EQ(std::get<Value>(parse_request("value lease")).consistency, synod::kByLease);
  for (const char* wrong :
       {"value stale lease", "backup somewhere", "snapshot", "member add 4=a:1"}) {
    EXPECT_TRUE(std::holds_alternative<NotUnderstood>(parse_request(wrong))) << wrong;
  }
  EXPECT_EQ(std::get<Value>(parse_request("value within=2s")).within, std::chrono::seconds(2));
  EXPECT_TRUE(std::holds_alternative<Session>(parse_request("session")));
  EXPECT_EQ(std::get<End>(parse_request("end 91113f853340618d-12-000000ff")).session.origin,
            (synod::OriginId{RoundNum(12), 255}));
  EXPECT_TRUE(std::holds_alternative<Status>(parse_request("status")));
  EXPECT_TRUE(std::holds_alternative<Help>(parse_request("help")));
}

TEST(ParseRequest, UnderstandsNothingElse) {
  const std::vector<std::string> lines = {
      "",
      "   ",
      "add",
      "add x",
      "add 5x",
      "add 5 6",
      "add ++5",
      "add +-5",
      "add 1e999",
      "ad 5",
      "ADD 5",
      "add 5 as=",
      "add 5 as=12",
      "add 5 as=91113f853340618d-12-000000ff.",
      "add 5 as=91113f853340618d-0-000000ff.1",
      "add 5 as=91113f853340618d-1-000000ff.0",
      "add 5 as=91113f853340618d-1.1",
      "add 5 as=12.1",
      "add 5 as=-1.1",
      "add 5 as=99999999999999999999.1",
      "end",
      "end x",
      "end 1 2",
      "session 1",
      "add 5 within=5",
      "add 5 within=0s",
      "add 5 within=ms",
      "add 5 color=red",
      "value fresh",
      "value as=1.1",
      "status now",
      "help me",
      "add 5 within=1s within=1s within=1s within=1s within=1s within=1s "
      "within=1s",
      std::string("\0\xff\xfe", 3),
      std::string("add\0 5", 6)};
  for (const std::string& line : lines) {
    const Request request = parse_request(line);
    ASSERT_TRUE(std::holds_alternative<NotUnderstood>(request)) << line;
    EXPECT_FALSE(std::get<NotUnderstood>(request).reason.empty());
  }
}

TEST(Completions, AreTheWordsThatMayComeNext) {
  using Words = std::vector<std::string_view>;
  EXPECT_EQ(completions("s"), (Words{"sub", "session", "status"}));
  EXPECT_EQ(completions("value "), (Words{"stale", "lease"}));
  EXPECT_EQ(completions("add "), Words());
}

TEST(ParseDuration, NeedsANumberAndAUnit) {
  EXPECT_EQ(parse_duration("20us"), Duration(20));
  EXPECT_EQ(parse_duration("5s"), std::chrono::seconds(5));
  EXPECT_EQ(parse_duration("2m"), std::chrono::minutes(2));
  EXPECT_EQ(parse_duration("24h"), std::chrono::hours(24));
  for (const char* text : {"", "5", "s", "-5s", "25h", "5 s", "0s", "99999999999999s", "2000m"}) {
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
  }
}

// All lines that come out when `text` is added in pieces of `size`; "!" is one that was too long.
std::vector<std::string> lines_of(const std::string& text, std::size_t size) {
  LineBuffer buffer(8);
  std::vector<std::string> lines;
  for (std::size_t at = 0; at < text.size(); at += size) {
    buffer.add(std::string_view(text).substr(at, size));
    while (const auto line = buffer.next()) lines.push_back(line->too_long ? "!" : line->text);
  }
  if (const auto line = buffer.rest()) lines.push_back(line->too_long ? "rest!" : line->text);
  return lines;
}

TEST(LineBuffer, CutsTheSameLinesHoweverTheyArrive) {
  const std::string text = "one\r\n\ntwo\n0123456789 far too long\n12345678\nfour\nrest";
  const std::vector<std::string> expected = {"one", "", "two", "!", "12345678", "four", "rest"};
  for (std::size_t size = 1; size <= text.size(); ++size) {
    EXPECT_EQ(lines_of(text, size), expected) << size;
  }
}

TEST(LineBuffer, KeepsNothingOfALineThatDoesNotEnd) {
  EXPECT_EQ(lines_of(std::string(1000, 'x'), 5), (std::vector<std::string>{"rest!"}));
  EXPECT_EQ(lines_of(std::string(1000, 'x') + "\nadd 1\n", 7),
            (std::vector<std::string>{"!", "add 1"}));
}

TEST(LineBuffer, HasNothingLeftAfterAWholeLine) {
  EXPECT_EQ(lines_of("one\n", 2), (std::vector<std::string>{"one"}));
}

}  // namespace
}  // namespace calculator
