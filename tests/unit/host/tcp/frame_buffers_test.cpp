// The buffers of frames: those that leave, and those that arrive in parts.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "host/shared/frame_pool.hpp"
#include "host/tcp/joined_frame.hpp"
#include "host/tcp/tcp_send_queue.hpp"
#include "tcp_test_support.hpp"
#include "wire/gathered_frame.hpp"

namespace synod::tcp_detail {
namespace {

Message note_of_size(std::size_t size) {
  return protocol::Note{"sized", Payload::copy_of(std::string(size, 'x'))};
}

Bytes frame_of_size(std::size_t size) { return test::Stranger::frame(2, note_of_size(size)); }

using wire::GatheredFrame;

// Its payloads have these sizes, and no two neighbouring bytes are equal.
protocol::Propose proposal_of_sizes(const std::vector<std::size_t>& sizes) {
  std::vector<Entry> entries;
  for (const std::size_t size : sizes) {
    Bytes bytes(size);
    for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<std::byte>((size + i) % 251);
    entries.emplace_back().payload = Payload::of(std::move(bytes));
  }
  protocol::Propose proposal;
  proposal.entries = std::move(entries);
  return proposal;
}

// Takes at most `step` bytes of each piece, as a socket may.
Bytes bytes_of(const GatheredFrame& frame, std::size_t step) {
  Bytes bytes;
  while (bytes.size() < frame.size()) {
    const std::span<const std::byte> piece = frame.piece_at(bytes.size());
    const std::span<const std::byte> taken = piece.first(std::min(step, piece.size()));
    bytes.insert(bytes.end(), taken.begin(), taken.end());
  }
  return bytes;
}

TEST(FramePoolTest, ReusesABufferOnlyWhenNoQueueHoldsIt) {
  FramePool pool;
  std::shared_ptr<GatheredFrame> queued = pool.take();
  *queued = GatheredFrame(Bytes(1000));
  EXPECT_EQ(pool.take()->size(), 0U);
  queued = nullptr;
  EXPECT_EQ(pool.take()->size(), 1000U);
}

TEST(FramePoolTest, ASmallFrameDoesNotShortenTheBufferOfProposals) {
  FramePool pool;
  *pool.take(true) = GatheredFrame(Bytes(1000));
  *pool.take() = GatheredFrame(Bytes(10));
  EXPECT_EQ(pool.take(true)->size(), 1000U);
}

TEST(FramePoolTest, KeepsFewBuffersNoHugeOneAndNoPayload) {
  FramePool pool;
  std::vector<std::shared_ptr<GatheredFrame>> queued(2 * FramePool::kBuffers);
  for (std::shared_ptr<GatheredFrame>& buffer : queued) buffer = pool.take();
  *queued[0] = GatheredFrame(Bytes(FramePool::kBufferBytesMax + 1));
  queued[1]->assign({}, note_of_size(kLoanBytesMin));
  for (const std::shared_ptr<GatheredFrame>& buffer : queued) pool.drop_if_large(buffer);
  const std::vector<std::weak_ptr<GatheredFrame>> all(queued.begin(), queued.end());
  queued.clear();
  EXPECT_TRUE(all[0].expired() && all[1].expired());
  EXPECT_EQ(std::ranges::count(all, false, &std::weak_ptr<GatheredFrame>::expired),
            FramePool::kBuffers - 2);
}

TEST(GatheredFrameTest, HasTheBytesOfAnEncodedFrameAndNothingOfTheOneBeforeIt) {
  constexpr std::size_t kLoan = kLoanBytesMin;
  GatheredFrame reused(Bytes(5000, std::byte{0xff}));
  for (const std::vector<std::size_t>& sizes : std::vector<std::vector<std::size_t>>{
           {100}, {kLoan}, {kLoan - 1}, {7, kLoan + 1, 3 * kLoan, 0, 9, kLoan, 5}, {0}}) {
    Bytes encoded;
    encode_frame({}, proposal_of_sizes(sizes), encoded);
    reused.assign({}, proposal_of_sizes(sizes));
    EXPECT_EQ(bytes_of(reused, 1), encoded);
    EXPECT_EQ(bytes_of(reused, encoded.size()), encoded);
  }
}

TEST(GatheredFrameTest, ALargeFieldThatIsNoPayloadOutlivesItsMessage) {
  Message message = protocol::Note{std::string(kLoanBytesMin, 'n'), {}};
  Bytes encoded;
  encode_frame({}, message, encoded);
  GatheredFrame frame;
  frame.assign({}, message);
  std::ranges::fill(std::get<protocol::Note>(message).name, 'x');
  EXPECT_EQ(bytes_of(frame, encoded.size()), encoded);
}

TEST(GatheredFrameTest, LargeEntriesReachTheSocketWithoutACopy) {
  const protocol::Propose proposal = proposal_of_sizes({64U << 10U, 64U << 10U, 64U << 10U});
  const auto frame = std::make_shared<GatheredFrame>();
  frame->assign({}, proposal);
  TcpSendQueue queue(1U << 20U, 10);
  queue.start_anew(true);
  (void)queue.push(frame);
  std::vector<iovec> ranges(100);
  ranges.resize(queue.gather(ranges).parts);
  for (const Entry& entry : proposal.entries) {
    const auto* next = entry.payload.bytes().data();
    // The next entry may begin exactly there.
    const auto* const end = std::to_address(entry.payload.bytes().end());
    for (const iovec& range : ranges)
      next += range.iov_base == next && next != end ? range.iov_len : 0;
    EXPECT_EQ(next, end);
  }
  EXPECT_LT(frame->capacity(), 200U);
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
