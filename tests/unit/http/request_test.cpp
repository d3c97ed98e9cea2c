#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "http/request_reader.hpp"

namespace synod::http_detail {
namespace {

using Progress = RequestReader::Progress;

// Gives the text to a reader in parts of `step` bytes. Returns each body, and then the status of a
// refusal.
std::vector<std::string> read_in_steps(const std::string& text, std::size_t step) {
  RequestReader reader(100);
  std::vector<std::string> found;
  for (std::size_t at = 0; at < text.size(); at += step) {
    reader.add(text.substr(at, step));
    Progress progress = reader.read();
    for (; progress == Progress::kComplete; progress = reader.read())
      found.push_back(reader.take().body);
    if (progress != Progress::kRefused) continue;
    found.push_back(std::to_string(static_cast<int>(reader.refusal().code)));
    break;
  }
  return found;
}

void expect_read(const std::string& text, const std::vector<std::string>& expected) {
  for (const std::size_t step : {1, 2, 7, 4096})
    EXPECT_EQ(read_in_steps(text, step), expected) << step << ": " << text.substr(0, 200);
}

const std::string kPost = "POST /append HTTP/1.1\r\n";
const std::string kChunked = kPost + "Transfer-Encoding: chunked\r\n\r\n";

TEST(RequestReader, FindsTheEndOfEachRequest) {
  expect_read(kPost + "Content-Length: 2\r\n\r\nab" + kChunked +
                  "1\r\nc\r\n2;x=y\r\nde\r\n0\r\n\r\n" + kPost + "\r\n",
              {"ab", "cde", ""});
}

TEST(RequestReader, SkipsEmptyLinesBeforeARequest) {
  expect_read("\r\n" + kPost + "Content-Length: 2\r\n\r\n\r\n\r\n\r\n" + kPost + "\r\n",
              {"\r\n", ""});
}

TEST(RequestReader, IgnoresATrailer) {
  RequestReader reader(100);
  reader.add(kChunked + "1\r\na\r\n0\r\nIdempotency-Key: late\r\n\r\n");
  ASSERT_EQ(reader.read(), Progress::kComplete);
  EXPECT_EQ(reader.request().body, "a");
  EXPECT_FALSE(reader.request().idempotency_key.has_value());
}

TEST(RequestReader, RefusesARequestWhoseEndIsAmbiguous) {
  for (const char* headers :
       {"Content-Length: 1\r\nContent-Length: 2", "Content-Length: -1",
        "Content-Length: 1\r\nTransfer-Encoding: chunked",
        "Transfer-Encoding: chunked\r\nContent-Length: 1", "Transfer-Encoding: gzip",
        "Content-Length : 1", "Idempotency-Key: a\r\nidempotency-key: b"})
    expect_read(kPost + headers + "\r\n\r\n0\r\n\r\n", {"400"});
}

TEST(RequestReader, RefusesTooMuchBeforeItHasAllOfIt) {
  expect_read(kPost + "Content-Length: 101\r\n\r\n", {"413"});
  expect_read(kChunked + "40\r\n" + std::string(64, 'a') + "\r\n40\r\n", {"413"});
  // Newer releases of Beast refuse this line first, by a limit of their own.
  for (const std::size_t step : {1, 4096}) {
    EXPECT_THAT(read_in_steps(kChunked + "1;" + std::string(kHeadBytesMax, 'a'), step),
                ::testing::ElementsAre(::testing::AnyOf("431", "400")));
  }
  expect_read("GET /" + std::string(kHeadBytesMax, 'a'), {"431"});
  std::string many = kPost;
  while (many.size() < 2 * kHeadBytesMax) many += "A: b\r\n";
  expect_read(many, {"431"});
}

}  // namespace
}  // namespace synod::http_detail
