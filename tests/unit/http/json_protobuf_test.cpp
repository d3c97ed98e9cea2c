#include <synod/json_protobuf.hpp>

#include <vector>

#include <gmock/gmock.h>
#include <google/protobuf/type.pb.h>

#include <synod/json.hpp>

namespace json_protobuf_test {
namespace {

using Fields = std::vector<google::protobuf::Field>;

TEST(JsonOfProtobuf, IsProtobufsOwn) {
  const std::string text = R"([{"kind":"TYPE_BOOL","number":4,"typeUrl":"a"}])";
  const Fields fields = synod::from_json<Fields>(text).value();
  EXPECT_EQ(fields.at(0).type_url(), "a");
  EXPECT_EQ(synod::to_json(fields).value(), text);
}

TEST(JsonOfProtobuf, RefusesAnUnknownField) {
  const std::string why(synod::from_json<Fields>(R"([{}, {"colour":1}])").status().message());
  EXPECT_THAT(why, testing::AllOf(testing::StartsWith("/1: "), testing::HasSubstr("colour")));
}

}  // namespace
}  // namespace json_protobuf_test
