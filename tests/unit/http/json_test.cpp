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

}  // namespace json_test

CEREAL_CLASS_VERSION(json_test::Chain, 3);
CEREAL_SPECIALIZE_FOR_ALL_ARCHIVES(json_test::Chain, cereal::specialization::member_serialize);

namespace json_test {
namespace {

using post::Parcel;
using synod::from_json;
using synod::to_json;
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
  Parcel parcel{.speed = post::Speed::kFast,
                .stops = {{},
                          post::Street{"a\"\\\n\x01é", 7},
                          post::Locker{-1, 0.5},
                          std::int64_t{1},
                          std::int8_t{2},
                          "x",
                          synod::Bytes{std::byte{0xff}},
                          std::vector{true}},
                .weight = 2,
                .stamps = {{"k", synod::RoundNum(9)}},
                .extra = {{{1, 2}, synod::Payload::copy_of("abc")}}};
  const std::string text =
      R"({"speed":"fast","stops":[{"null":null},{"Street":{"name":"a\"\\\n\u0001é","number":7}},)"
      R"({"box":{"value0":-1,"value1":0.5}},{"integer":1},{"4":2},{"text":"x"},{"bytes":"/w=="},)"
      R"({"7":[true]}],"weight":2.0,"stamps":{"k":9},"extra":[[1,2],"YWJj"]})";
  EXPECT_EQ(to_json(parcel).value(), text);
  EXPECT_EQ(again<Parcel>(text), text);
}

TEST(Json, TakesFieldsInAnyOrderAndLeavesMissingContainersEmpty) {
  EXPECT_EQ(again<Parcel>(R"( {"weight": 1e2, "speed": "slow"} )"),
            R"({"speed":"slow","stops":[],"weight":100.0,"stamps":{},"extra":null})");
}

TEST(Json, KeepsAllBitsOfIntegers) {
  EXPECT_EQ(again<std::int64_t>("9007199254740991"), "9007199254740991");
  EXPECT_EQ(again<std::int64_t>("9007199254740993"), R"("9007199254740993")");
  EXPECT_EQ(again<std::int64_t>("-9223372036854775808"), R"("-9223372036854775808")");
  EXPECT_EQ(again<std::uint64_t>(R"("18446744073709551615")"), R"("18446744073709551615")");
  for (const char* wrong : {"18446744073709551616", "-1", "1.5", "1e3", R"("")", "true", R"("1 ")"})
    EXPECT_THAT(mistake_in<std::uint64_t>(wrong), HasSubstr("integer from 0 to")) << wrong;
}

TEST(Json, KeepsEveryDouble) {
  for (const char* text :
       {"-0.0", "5e-324", "1.7976931348623157e+308", "0.1", R"("NaN")", R"("-Infinity")"})
    EXPECT_EQ(again<double>(text), text);
  EXPECT_EQ(from_json<float>("3.4028235e38").value(), std::numeric_limits<float>::max());
  EXPECT_THAT(mistake_in<float>("1e39"), HasSubstr("out of range"));
}

TEST(Json, KeepsTextThatIsNotUtf8) {
  const std::string binary("\xff\0\xc0", 3);
  EXPECT_EQ(to_json(binary).value(), R"({"base64":"/wDA"})");
  EXPECT_EQ(from_json<std::string>(R"({"base64":"/wDA"})").value(), binary);
  using Counts = std::map<std::string, int>;
  const std::string pairs = to_json(Counts{{binary, 1}}).value();
  EXPECT_EQ(pairs, R"([[{"base64":"/wDA"},1]])");
  EXPECT_EQ(from_json<Counts>(pairs).value(), (Counts{{binary, 1}}));
  const std::string zero_in_key = R"({"a\u0000b":1})";
  EXPECT_EQ(again<Counts>(zero_in_key), zero_in_key);
}

TEST(Json, NamesThePathOfEachMistake) {
  const std::map<std::string, std::string> cases = {
      {R"("stops":[{"text":""},{"Street":{"name":"","number":256}}])",
       "/stops/1/Street/number: this must be an integer from 0 to 255"},
      {R"("stops":[{"Street":{"name":"","numbr":1}}])",
       "/stops/0/Street/numbr: this field is unknown"},
      {R"("stops":[{"Street":{"name":""}}])", "/stops/0/Street/number: this field is missing"},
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
  for (const std::string& text : {""s, "1 2"s, "1\0"s, "\"\xff\""s, R"("\ud800")"s, "1e999"s})
    EXPECT_THAT(mistake_in<std::string>(text), HasSubstr("not JSON")) << text;
  EXPECT_EQ(mistake_in<Parcel>(std::string(1'000'000, '[')), "the JSON has more than 128 levels");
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
