// This source stands for a program that uses Boost.Beast itself, with Boost's assertions.
#undef NDEBUG

#include <string_view>

#include <gtest/gtest.h>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "http/request_reader.hpp"

namespace synod::http_detail {
namespace {

TEST(ProgramWithBeast, LeavesSynodItsOwnParser) {
  constexpr std::string_view kHead = "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
  boost::beast::http::request_parser<boost::beast::http::empty_body> own;
  boost::beast::error_code error;
  own.put(boost::asio::const_buffer(kHead.data(), kHead.size()), error);
  ASSERT_TRUE(own.is_header_done());

  // The program's parser would fail an assertion at a last chunk that comes in these parts.
  RequestReader reader(100);
  for (const char* const part : {kHead.data(), "0\r\n", "\r"}) {
    reader.add(part);
    ASSERT_EQ(reader.read(), RequestReader::Progress::kInBody);
  }
  reader.add("\n");
  EXPECT_EQ(reader.read(), RequestReader::Progress::kComplete);
}

}  // namespace
}  // namespace synod::http_detail
