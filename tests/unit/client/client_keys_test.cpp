// The keys that a client makes, and the bytes that keep older nodes and clients from misreading
// them.
#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include <synod/dated_key.hpp>
#include <synod/fields.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {
namespace {

std::span<const std::byte> body_in(const Bytes& frame) {
  return std::span(frame).subspan(kFrameHeadBytes);
}

TEST(DatedKey, IsAUuidOfVersion7WithThePresentDate) {
  const auto date = [] {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    return std::chrono::floor<std::chrono::milliseconds>(now).count();
  };
  const auto before = date();
  const std::string key = make_dated_key();
  const auto after = date();
  ASSERT_EQ(key.size(), 36U);
  EXPECT_EQ(key.find_first_not_of("0123456789abcdef-"), std::string::npos) << key;
  EXPECT_EQ(std::string({key[8], key[13], key[14], key[18], key[23]}), "--7--") << key;
  EXPECT_TRUE(std::string_view("89ab").contains(key[19])) << key;
  const auto made = std::stoll(key.substr(0, 8) + key.substr(9, 4), nullptr, 16);
  EXPECT_LE(before, made);
  EXPECT_LE(made, after);
  EXPECT_NE(make_dated_key().substr(15), key.substr(15));
}

TEST(KeyedRequest, HasAKindThatNoOlderNodeReads) {
  const Request request{1, "", ClusterId(), Duration::zero(),
                        AppendMessage{.entry = {}, .payload = {}, .key = "k"}};
  const Bytes frame = frame_of(request);
  EXPECT_EQ(body_in(frame)[4], std::byte{8});
  Request read;
  ASSERT_TRUE(decode(body_in(frame), read));
  EXPECT_EQ(std::get<AppendMessage>(read.what).key, "k");
  read.name = "shop";
  EXPECT_EQ(misdirected(read, "bank", ClusterId(5)).value().fate, Fate::kUnknown);
}

TEST(KeyedRequest, IsMalformedAsAFirstCopy) {
  AppendMessage append{.entry = {}, .payload = {}, .key = "k"};
  append.entry.is_first = true;
  const Bytes frame = frame_of(Request{1, "", ClusterId(), Duration::zero(), append});
  Request read;
  EXPECT_FALSE(decode(body_in(frame), read));
}

TEST(LaterErrors, ReachNewClientsAsTheyAreAndOldOnesAsFinal) {
  for (const AppendErrorKind kind : {AppendErrorKind::kReused, AppendErrorKind::kKeyOutOfDate}) {
    const AppendError error{.kind = kind, .fate = Fate::kDidNotHappen};
    const Bytes frame = frame_of(Answer{1, ClusterId(5), error, {}});
    Answer for_new;
    ASSERT_TRUE(decode(body_in(frame), for_new));
    EXPECT_EQ(for_new.error->kind, kind);
    EXPECT_EQ(for_new.error->fate, Fate::kDidNotHappen);
    Answer for_old;
    ASSERT_TRUE(from_bytes(body_in(frame), for_old));
    EXPECT_EQ(for_old.error->kind, AppendErrorKind::kReleased);
    EXPECT_EQ(for_old.error->fate, Fate::kUnknown);
    EXPECT_EQ(for_old.error->detail, reason_of(error));
  }
}

}  // namespace
}  // namespace synod::client_detail
