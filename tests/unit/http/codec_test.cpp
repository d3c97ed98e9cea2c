// What the errors of a state become over HTTP, and how the port describes them.
#include <expected>
#include <string>
#include <utility>
#include <variant>

#include <gmock/gmock.h>
#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>

#include <synod/http.hpp>

#include "http/openapi.hpp"
#include "http/problem.hpp"

namespace synod::http_detail::codec_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

struct Named {
  int status = 0;
  [[nodiscard]] int http_status() const { return status; }
  void serialize(auto& archive) { archive(CEREAL_NVP(status)); }
};
enum class Numbered : std::uint16_t { kOther = 1, kMissing = 404 };
enum class WithFunction : std::uint16_t { kTaken = 404 };
int http_status(WithFunction /*error*/) { return 409; }

// The status, and the JSON of the value or the error.
template <class T>
std::string response_to(const T& result) {
  Bytes bytes;
  write_value(result, bytes);
  NamedStatus named;
  const auto write = [&](json::Writer& writer) { named = reply_of<T>().write(bytes, writer); };
  const std::string text = json::write_text(write).value();
  return std::to_string(named ? static_cast<int>(code_of_state_error(*named)) : 200) + " " + text;
}

template <class Error>
std::string response_to_error(Error error) {
  return response_to(std::expected<int, Error>(std::unexpect, std::move(error)));
}

TEST(Codec, ASuccessIsThePlainValue) {
  EXPECT_EQ(response_to(std::expected<int, Named>(5)), "200 5");
  EXPECT_EQ(response_to(std::expected<void, Named>()), "200 null");
}

TEST(Codec, AnErrorHasTheStatusThatItNames) {
  EXPECT_EQ(response_to_error(Named{412}), R"(412 {"status":412})");
  EXPECT_EQ(response_to_error(Numbered::kMissing), "404 404");
  EXPECT_EQ(response_to_error(WithFunction::kTaken), "409 404");
  EXPECT_EQ(response_to_error(std::variant<std::string, Named>(Named{403})),
            R"(403 {"Named":{"status":403}})");
  EXPECT_EQ(response_to_error(Numbered::kOther), "422 1");
  EXPECT_EQ(response_to_error(std::string("no")), R"(422 "no")");
}

TEST(Codec, NoErrorLooksLikeASuccessOrInvitesARetry) {
  for (const int status : {-1, 200, 307, 401, 408, 421, 429, 500, 503, 504, 65536 + 404})
    EXPECT_THAT(response_to_error(Named{status}), ::testing::StartsWith("422 ")) << status;
}

struct Odd {
  static constexpr const char* kJsonName = "a/b";
  void serialize(auto& /*archive*/) {}
};

struct Shelf {
  using Entry = Payload;
  using Outcome = void;
  using Query = std::variant<Odd, Named>;
  void apply(const ApplyContext& /*context*/, const Entry& /*entry*/) {}
  [[nodiscard]] Payload answer(const Odd& /*odd*/) const { return {}; }
  [[nodiscard]] std::expected<int, Numbered> answer(const Named& /*named*/) const { return 1; }
  void serialize(auto& /*archive*/) {}
};

TEST(Codec, TheDescriptionOfAGroupHasAPathForEachKind) {
  const std::string text = openapi_of(codec_of<Shelf>(), /*is_group=*/true);
  EXPECT_FALSE(json::read_text(text, [](json::Reader& reader) { (void)reader.raw(); }));
  for (const std::string path : {"append", "query", "query/a%2Fb", "query/Named", "feed"})
    EXPECT_THAT(text, HasSubstr("\"/groups/{group}/" + path + "\":"));
  EXPECT_THAT(text, HasSubstr(kStateErrorType));
  EXPECT_THAT(openapi_of(codec_of<Shelf>(), /*is_group=*/false), Not(HasSubstr("{group}")));
}

}  // namespace
}  // namespace synod::http_detail::codec_test
