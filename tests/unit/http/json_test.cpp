#include <synod/json.hpp>

#include <cmath>
#include <limits>
#include <memory>

#include <gmock/gmock.h>
#include <cereal/types/base_class.hpp>
#include <cereal/types/memory.hpp>

#include "unit/http/parcel.hpp"

namespace json_test {

struct Chain : post::Street {
  std::unique_ptr<Chain> next;
  std::uint32_t seen_version = 0;

  void serialize(auto& archive, std::uint32_t version) {
    seen_version = version;
    archive(cereal::base_class<Street>(this));
    archive(CEREAL_NVP(next));
  }
};

// It reads into a local variable.
struct Doubled {
  int twice = 0;

  void save(auto& archive) const { archive(cereal::make_nvp("once", twice / 2)); }
  void load(auto& archive) {
    int once = 0;
    archive(CEREAL_NVP(once));
    twice = 2 * once;
  }
};

}  // namespace json_test

CEREAL_CLASS_VERSION(json_test::Chain, 3);
CEREAL_SPECIALIZE_FOR_ALL_ARCHIVES(json_test::Chain, cereal::specialization::member_serialize);

namespace json_test {
namespace {

using post::Parcel;
using synod::from_json;
using synod::to_json;
using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;

template <class T>
std::string mistake_in(const std::string& text) {
  return std::string(from_json<T>(text).status().message());
}

// Reads the text and writes it again.
template <class T>
std::string again(const std::string& text) {
  const absl::StatusOr<T> value = from_json<T>(text);
  return value.ok() ? to_json(*value).value() : std::string(value.status().message());
}

TEST(Json, HasAFormForEachKindOfField) {
  const std::string text =
      R"({"speed":"fast","stops":[{"null":null},{"Street":{"name":"a\"\\\n\u0001é","number":7}},)"
      R"({"box":{"value0":-1,"value1":0.5}},{"integer":1},{"4":2},{"text":"x"},{"bytes":"/w=="},)"
      R"({"7":[true]}],"weight":2.0,"stamps":{"k":9},"extra":[[1,2],"YWJj"]})";
  EXPECT_EQ(to_json(post::full_parcel()).value(), text);
  EXPECT_EQ(again<Parcel>(text), text);
}

TEST(Json, TakesFieldsInAnyOrderAndLeavesMissingContainersEmpty) {
  EXPECT_EQ(again<Parcel>(R"( {"weight": 1e2, "speed": "slow"} )"),
            R"({"speed":"slow","stops":[],"weight":100.0,"stamps":{},"extra":null})");
}

TEST(Json, GivesAnOmittedFieldItsDefault) {
  EXPECT_EQ(
      again<post::Order>(R"({"to":{"number":2}})"),
      R"({"to":{"name":"High Street","number":2},"sizes":[3],"is_insured":true,"wait":"1.5s",)"
      R"("due":"1970-01-01T00:00:00Z","taken":"0s","paid":{"value":0},"appeals":{}})");
  using Streets = std::map<int, std::vector<std::optional<post::Street>>>;
  EXPECT_EQ(again<Streets>(R"({"1":[{}]})"), R"({"1":[{"name":"","number":0}]})");
  EXPECT_EQ(mistake_in<Doubled>("{}"), "/once: this field is missing");
}

TEST(Json, KeepsExtremeValues) {
  const std::string text = to_json(post::extreme_order()).value();
  EXPECT_THAT(text, HasSubstr(R"("appeals":{"lost":{"value":null},"missing":{"error":"no"}})"));
  EXPECT_EQ(again<post::Order>(text), text);
  EXPECT_EQ(from_json<std::chrono::years>(to_json(std::chrono::years::max()).value()).value(),
            std::chrono::years::max());
}

TEST(Json, ReadsAnIntegerByItsValue) {
  for (const char* text : {"100.0", "1e2", "1E+2", "0.1e3", "10000e-2", R"("100")"})
    EXPECT_EQ(again<std::uint8_t>(text), "100") << text;
  for (const char* text : {"-0", "0.0", "0e999999999"}) EXPECT_EQ(again<unsigned>(text), "0");
  EXPECT_EQ(again<std::int64_t>("9007199254740993.0"), R"("9007199254740993")");
  for (const char* wrong : {"1e-1", "1e999999999", "1.00000000000000000000000000000000000000001"})
    EXPECT_THAT(mistake_in<int>(wrong), HasSubstr("must be an integer")) << wrong;
}

TEST(Json, SpellsDurationsWithTheirUnits) {
  using std::chrono::milliseconds;
  for (const char* text : {R"("5400s")", R"("1h30m")", R"("1.5h")", R"("PT1H30M")",
                           R"("5400000000us")", R"({"count":5400000})"})
    EXPECT_EQ(again<milliseconds>(text), R"("5400s")") << text;
  EXPECT_EQ(again<milliseconds>(R"("-50ms")"), R"("-0.05s")");
  EXPECT_EQ(again<std::chrono::duration<double>>(R"("250ms")"), R"("0.25s")");
  for (const char* wrong : {"5", R"("5")", R"("")", R"("s")", R"("1s2")", R"("1d")"})
    EXPECT_THAT(mistake_in<milliseconds>(wrong), HasSubstr("with its unit")) << wrong;
  EXPECT_EQ(mistake_in<milliseconds>(R"("1us")"), "this must be a multiple of 0.001s");
  EXPECT_EQ(mistake_in<std::chrono::nanoseconds>(R"("9999999h")"), "this time is out of range");
  EXPECT_EQ(again<synod::LogTime>("2500000"), R"("2.5s")");
}

TEST(Json, SpellsDatesAsRfc3339Does) {
  using Precise = std::chrono::sys_time<std::chrono::nanoseconds>;
  using std::chrono::sys_seconds;
  EXPECT_EQ(again<Precise>(R"("2030-01-31T13:00:00.250+01:00")"), R"("2030-01-31T12:00:00.25Z")");
  EXPECT_EQ(again<Precise>(R"("1969-12-31T23:59:59.75Z")"), R"("1969-12-31T23:59:59.75Z")");
  EXPECT_EQ(again<sys_seconds>(R"("1969-12-31T23:59:59.75Z")"), R"("1969-12-31T23:59:59Z")");
  EXPECT_EQ(again<sys_seconds>(R"({"time_since_epoch":{"count":60}})"),
            R"("1970-01-01T00:01:00Z")");
  for (const char* wrong : {"0", R"("2030-01-31T12:00:00")", R"("infinite-future")"})
    EXPECT_THAT(mistake_in<sys_seconds>(wrong), HasSubstr("with its offset")) << wrong;
  EXPECT_EQ(mistake_in<Precise>(R"("9999-01-01T00:00:00Z")"), "this time is out of range");
}

TEST(Json, NamesEnumeratorsWhateverTheirValues) {
  EXPECT_EQ(from_json<post::Refusal>(R"("missing")").value(), post::Refusal::kMissing);
  EXPECT_EQ(to_json(post::Refusal::kLost).value(), R"("lost")");
  EXPECT_EQ(to_json(post::Refusal{7}).value(), R"("7")");
}

TEST(Json, WritesAMapAsAnObjectIfItsKeysCanBeStrings) {
  using Ids = std::map<synod::NodeId, bool>;
  EXPECT_EQ(again<Ids>("[[7,true]]"), R"({"7":true})");
  const std::string large = R"({"18446744073709551615":true})";
  EXPECT_EQ(again<Ids>(large), large);
  EXPECT_THAT(mistake_in<Ids>(R"({"x":true})"), StartsWith("/x: this must be an integer"));
  using Places = std::map<std::pair<int, int>, int>;
  EXPECT_EQ(again<Places>("[[[1,2],3]]"), "[[[1,2],3]]");
}

TEST(Json, KeepsEachByteAtEachPlaceOfAString) {
  for (std::size_t place = 0; place < 17; ++place) {
    for (int byte = 0; byte < 256; ++byte) {
      std::string text(17, 'a');
      text[place] = static_cast<char>(byte);
      ASSERT_EQ(from_json<std::string>(to_json(text).value()).value(), text);
    }
  }
  std::string euros = "a";
  while (euros.size() < 100'000) euros += "€";
  EXPECT_EQ(to_json(euros).value(), '"' + euros + '"');
  const synod::Bytes bytes(100'001, std::byte{0xa5});
  EXPECT_EQ(from_json<synod::Bytes>(to_json(bytes).value()).value(), bytes);
  EXPECT_EQ(from_json<std::string>(R"("\ud83d\ude00\u00e9\u20AC\/\b\f\r\t")").value(),
            "😀é€/\b\f\r\t");
}

TEST(Json, ReportsALimitAndALackOfMemory) {
  namespace json = synod::json;
  const std::vector<std::string> texts = {std::string(100, '\1')};
  const auto write = [&](json::Writer& writer) { json::write(texts, writer); };
  EXPECT_EQ(json::write_text(write, 604).value().size(), 604u);
  EXPECT_TRUE(absl::IsResourceExhausted(json::write_text(write, 603).status()));
  const auto fail = [](json::Writer& /*writer*/) { throw std::bad_alloc(); };
  EXPECT_TRUE(absl::IsResourceExhausted(json::write_text(fail).status()));
}

TEST(Json, KeepsAllBitsOfIntegers) {
  EXPECT_EQ(again<std::int64_t>("9007199254740991"), "9007199254740991");
  EXPECT_EQ(again<std::int64_t>("9007199254740993"), R"("9007199254740993")");
  EXPECT_EQ(again<std::int64_t>("-9223372036854775808"), R"("-9223372036854775808")");
  EXPECT_EQ(again<std::uint64_t>(R"("18446744073709551615")"), R"("18446744073709551615")");
  for (const char* wrong :
       {"18446744073709551616", "-1", "1.5", "1e20", R"("")", "true", R"("1 ")"})
    EXPECT_THAT(mistake_in<std::uint64_t>(wrong), HasSubstr("integer from 0 to")) << wrong;
}

TEST(Json, KeepsEveryDouble) {
  for (const char* text :
       {"-0.0", "5e-324", "1.7976931348623157e+308", "0.1", R"("NaN")", R"("-Infinity")"})
    EXPECT_EQ(again<double>(text), text);
  EXPECT_EQ(from_json<float>("3.4028235e38").value(), std::numeric_limits<float>::max());
  EXPECT_THAT(mistake_in<float>("1e39"), HasSubstr("out of range"));
  EXPECT_EQ(mistake_in<std::vector<double>>("[1e999]"), "/0: this number is out of range");
  EXPECT_EQ(again<double>("-0"), "-0.0");
  EXPECT_EQ(again<double>("1e-999"), "0.0");
  EXPECT_EQ(again<float>("0.1"), "0.1");
}

TEST(Json, KeepsTextThatIsNotUtf8) {
  const std::string binary("\xff\0\xc0", 3);
  const std::string written = "\"\U0010feff\\u0000\U0010fec0\"";
  EXPECT_EQ(to_json(binary).value(), written);
  EXPECT_EQ(from_json<std::string>(written).value(), binary);
  EXPECT_EQ(from_json<std::string>(R"({"base64":"/wDA"})").value(), binary);
  using Counts = std::map<std::string, int>;
  const Counts counts = {{"\xff", 1}, {"\U0010feff", 2}};
  EXPECT_THAT(to_json(counts).value(), StartsWith("{"));
  EXPECT_EQ(from_json<Counts>(to_json(counts).value()).value(), counts);
  EXPECT_EQ(from_json<Counts>(R"([[{"base64":"/wDA"},1]])").value(), (Counts{{binary, 1}}));
  const std::string zero_in_key = R"({"a\u0000b":1})";
  EXPECT_EQ(again<Counts>(zero_in_key), zero_in_key);
}

TEST(Json, NamesThePathOfEachMistake) {
  const std::map<std::string, std::string> cases = {
      {R"("stops":[{"text":""},{"Street":{"name":"","number":256}}])",
       "/stops/1/Street/number: this must be an integer from 0 to 255"},
      {R"("stops":[{"Street":{"name":"","numbr":1}}])",
       "/stops/0/Street/numbr: this field is unknown"},
      {R"("stops":[{"Road":{}}])",
       R"(/stops/0/Road: this key must be one of "null", "Street", "box")"},
      {R"("stops":[{"text":"","integer":1}])", "/stops/0: this must be an object with one of"},
      {R"("stops":[{"bytes":"?"}])", "/stops/0/bytes: this is not base64"},
      {R"("stops":{})", "/stops: this must be an array"},
      {R"("speed":"fast")", "/speed: this field is unknown, or comes twice"},
      {R"("stamps":{"a/~":1,"a/~":2})", "/stamps/a~1~0: this key comes twice"},
      {R"("stamps":{"a":"x"})", "/stamps/a: this must be an integer"},
      {R"("extra":[[1]])", "/extra: this array has too few"},
      {R"("extra":[[1],"",3])", "/extra: this array has too many"},
      {R"("extra":[[1,null],""])", "/extra/0/1: this must be an integer"}};
  for (const auto& [field, mistake] : cases)
    EXPECT_THAT(mistake_in<Parcel>(R"({"speed":"slow",)" + field + "}"), StartsWith(mistake));
  EXPECT_EQ(mistake_in<Parcel>(R"({"speed":1})"), R"(/speed: this must be one of "slow", "fast")");
  EXPECT_EQ(mistake_in<Parcel>("[]"), "this must be an object");
}

TEST(Json, RefusesWhatIsNotJson) {
  using namespace std::string_literals;
  for (const std::string& text : {""s,
                                  "1 2"s,
                                  "1,2"s,
                                  "1]"s,
                                  "1],[2"s,
                                  "{}{}"s,
                                  "1\f"s,
                                  "01e999"s,
                                  "1\0"s,
                                  "\"\xff\""s,
                                  R"("\ud800")"s,
                                  R"("\udc00")"s,
                                  R"("\ud800\u0041")"s,
                                  R"("\x")"s,
                                  R"("\u12")"s,
                                  "\"\\"s,
                                  "\"a"s,
                                  "\"\n\""s,
                                  "01"s,
                                  "1."s,
                                  ".5"s,
                                  "+1"s,
                                  "-"s,
                                  "1e"s,
                                  "nul"s,
                                  "[1,]"s,
                                  "[,1]"s,
                                  "[1 2]"s,
                                  "[1}"s,
                                  "["s,
                                  "{1:2}"s,
                                  R"({"a"})"s,
                                  R"({"a":1,})"s})
    EXPECT_THAT(mistake_in<std::string>(text), HasSubstr("not JSON")) << text;
  EXPECT_EQ(mistake_in<Parcel>(std::string(1'000'000, '[')), "the JSON has more than 128 levels");
}

TEST(Json, TellsWhereOrWhyATextIsNotJson) {
  EXPECT_THAT(mistake_in<Parcel>(R"({"a":tru,"b":1})"), EndsWith("near byte 6"));
  EXPECT_THAT(mistake_in<Parcel>(R"({"a":"\x","b":1})"), EndsWith("near byte 7"));
  EXPECT_THAT(mistake_in<Parcel>("\"\xff\""), HasSubstr("UTF-8"));
}

TEST(Json, Takes128Levels) {
  const auto nested = [](std::size_t n) { return std::string(n, '[') + std::string(n, ']'); };
  EXPECT_EQ(mistake_in<Parcel>(nested(128)), "this must be an object");
  EXPECT_THAT(mistake_in<Parcel>(nested(129)), HasSubstr("128 levels"));
}

TEST(Json, TakesTheFieldsOfABaseAndGivesTheCurrentClassVersion) {
  const std::string text = R"({"name":"a","number":1,"next":{"name":"b","number":2,"next":null}})";
  EXPECT_EQ(again<Chain>(text), text);
  EXPECT_EQ(from_json<Chain>(text).value().seen_version, 3u);
}

TEST(Json, NamesChangeNoStoredByte) {
  synod::Bytes named;
  synod::Bytes bare;
  synod::write_value(post::Street{"a", 1}, named);
  synod::write_value(std::pair<std::string, std::uint8_t>("a", 1), bare);
  EXPECT_EQ(named, bare);
}

}  // namespace
}  // namespace json_test
