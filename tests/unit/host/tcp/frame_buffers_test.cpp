// The buffers of frames: those that leave, and those that arrive in parts.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "host/tcp/frame_pool.hpp"
#include "host/tcp/joined_frame.hpp"
#include "tcp_test_support.hpp"
#include "wire/frame.hpp"

namespace synod::tcp_detail {
namespace {

Message note_of_size(std::size_t size) {
  return protocol::Note{"sized", Payload::copy_of(std::string(size, 'x'))};
}

Bytes frame_of_size(std::size_t size) { return test::Stranger::frame(2, note_of_size(size)); }

TEST(FramePoolTest, ReusesABufferOnlyWhenNoQueueHoldsIt) {
  FramePool pool;
  std::shared_ptr<Bytes> queued = pool.take();
  queued->resize(1000);
  EXPECT_TRUE(pool.take()->empty());
  queued = nullptr;
  EXPECT_EQ(pool.take()->size(), 1000U);
}

TEST(FramePoolTest, ASmallFrameDoesNotShortenTheBufferOfProposals) {
  FramePool pool;
  pool.take(true)->resize(1000);
  pool.take()->resize(10);
  EXPECT_EQ(pool.take(true)->size(), 1000U);
}

TEST(FramePoolTest, KeepsFewBuffersAndNoHugeOne) {
  FramePool pool;
  std::vector<std::shared_ptr<Bytes>> queued(2 * FramePool::kBuffers);
  for (std::shared_ptr<Bytes>& buffer : queued) buffer = pool.take();
  queued[0]->reserve(FramePool::kBufferBytesMax + 1);
  for (const std::shared_ptr<Bytes>& buffer : queued) pool.drop_if_large(buffer);
  const std::vector<std::weak_ptr<Bytes>> all(queued.begin(), queued.end());
  queued.clear();
  EXPECT_TRUE(all[0].expired());
  EXPECT_EQ(std::ranges::count(all, false, &std::weak_ptr<Bytes>::expired),
            FramePool::kBuffers - 1);
}

TEST(FramePoolTest, AFrameLeavesNothingOfTheOneBeforeIt) {
  Bytes reused(5000, std::byte{0xff});
  for (const std::size_t size : {100, 9000, 0}) {
    Bytes fresh;
    encode_frame({}, note_of_size(size), fresh);
    wire::write_frame({}, note_of_size(size), reused, 0);
    EXPECT_EQ(reused, fresh);
  }
}

TEST(JoinedFrameTest, EndsWithItsFrameWhereverThePartsEnd) {
  const Bytes one = frame_of_size(100);
  Bytes two = one;
  two.insert(two.end(), one.begin(), one.end());
  for (std::size_t cut = 0; cut < one.size(); ++cut) {
    JoinedFrame joined;
    std::span<const std::byte> first = std::span(two).first(cut);
    std::span<const std::byte> second = std::span(two).subspan(cut);
    ASSERT_EQ(joined.add(first, {}), FrameStatus::kNeedMore);
    ASSERT_EQ(joined.add(second, {}), FrameStatus::kReady);
    EXPECT_EQ(second.size(), one.size());
    EXPECT_EQ(joined.capacity(), one.size() - kFrameHeaderBytes);
    EXPECT_TRUE(std::equal(one.begin() + kFrameHeaderBytes, one.end(), joined.take_body().get()));
    EXPECT_EQ(joined.add(second, {}), FrameStatus::kReady);
  }
}

TEST(JoinedFrameTest, BelievesALengthOnlyAsFarAsBytesHaveCome) {
  const Bytes large = frame_of_size(1U << 20U);
  const auto capacity_after = [&large](JoinedFrame& joined, std::size_t body_bytes) {
    std::span<const std::byte> bytes = std::span(large).first(kFrameHeaderBytes + body_bytes);
    EXPECT_EQ(joined.add(bytes, {}), FrameStatus::kNeedMore);
    return joined.capacity();
  };
  JoinedFrame stranger;
  EXPECT_LE(capacity_after(stranger, 1000), 2000U);

  JoinedFrame proven;
  std::span<const std::byte> whole = large;
  ASSERT_EQ(proven.add(whole, {}), FrameStatus::kReady);
  EXPECT_NE(proven.take_body(), nullptr);
  EXPECT_EQ(proven.capacity(), 0U);
  EXPECT_EQ(capacity_after(proven, 1), large.size() - kFrameHeaderBytes) << "so it never grows";
}

TEST(JoinedFrameTest, RefusesADamagedHeader) {
  Bytes frame = frame_of_size(100);
  frame[10] ^= std::byte{1};
  std::span<const std::byte> bytes = frame;
  JoinedFrame joined;
  EXPECT_EQ(joined.add(bytes, {}), FrameStatus::kDamaged);
  EXPECT_EQ(joined.capacity(), 0U);
}

}  // namespace
}  // namespace synod::tcp_detail
