// The streams of a SnapshotSender.
#include <algorithm>
#include <utility>

#include <synod/detail/state_store.hpp>
#include <synod/probe.hpp>

#include "protocol/snapshots/snapshot_sender.hpp"

namespace synod::protocol {
namespace {

// After so many in a row, a receiver gets no stream for so many idle_intervals.
constexpr std::uint32_t kStreamsInARowMax = 3;
constexpr int kPauseAfterStreams = 60;

}  // namespace

bool SnapshotSender::takes_for_stream(NodeId node, const SnapshotRequest& request) {
  const auto row = receivers_.find(node);
  bool has_stream = row != receivers_.end() && row->second.stream.has_value();
  if (has_stream) {
    const SnapshotStream& stream = *row->second.stream;
    streams_[node].heard_at = row->second.heard_at = shared_.now;
    // A later request has overtaken this one.
    if (request.offset > 0 && request.round == stream.round() &&
        stream.has_dropped(request.offset)) {
      return true;
    }
    has_stream = continues(stream, node, request);
    if (!has_stream) receivers_.erase(row);
  }
  if (!has_stream) {
    if (!may_stream_to(node, request)) return false;
    streams_[node] = {shared_.now, recent_streams(node) + 1};
    enter(node, learner_.applied()).stream.emplace();
  }
  Receiver& receiver = receivers_.at(node);
  receiver.stream->drop_before(request.offset);
  receiver.unanswered = request;
  answer_from_stream(node, receiver);
  if (receiver.unanswered.has_value()) shared_.outbox.send(node, SnapshotChunk{.is_coming = true});
  return true;
}

// Guests share one saved snapshot, so that their number does not matter.
bool SnapshotSender::may_stream_to(NodeId node, const SnapshotRequest& request) const {
  if (!shared_.is_on_disk || request.offset > 0 || !electorates_.welcomes(node) ||
      !learner_.keeps_state() || shared_.state_hangs || learner_.applied() < request.round) {
    return false;
  }
  const auto row = receivers_.find(node);
  const bool gets_saved =
      row != receivers_.end() && (row->second.waiting.has_value() || is_fetching(row->second));
  return !gets_saved && recent_streams(node) < kStreamsInARowMax &&
         state_.state_store()->progress().can_stage;
}

std::uint32_t SnapshotSender::recent_streams(NodeId node) const {
  const auto found = streams_.find(node);
  if (found == streams_.end()) return 0;
  const Duration pause = kPauseAfterStreams * shared_.options.idle_interval;
  return shared_.now.since(found->second.heard_at) < pause ? found->second.count : 0;
}

bool SnapshotSender::continues(const SnapshotStream& stream, NodeId node,
                               const SnapshotRequest& request) const {
  if (!stream.has_begun()) return request.offset == 0 && learner_.applied() >= request.round;
  return suits(stream.round(), node, request) && stream.will_have(request.offset) &&
         (request.offset == 0 || request.round == stream.round());
}

bool SnapshotSender::wants_streams() const {
  return std::ranges::any_of(receivers_, [](const auto& row) {
    return row.second.stream.has_value() && !row.second.stream->has_begun();
  });
}

void SnapshotSender::begin_streams(const SnapshotHead& head) {
  std::erase_if(streams_, [this](const auto& row) { return !electorates_.welcomes(row.first); });
  for (auto row = receivers_.begin(); row != receivers_.end();) {
    auto& [node, receiver] = *row;
    const bool waits = receiver.stream.has_value() && !receiver.stream->has_begun();
    if (waits) receiver.needs_from = head.round.next();
    const bool fails = waits && !receiver.stream->begin(head, state_, shared_.prng.next());
    if (fails) end_streams(node);
    row = fails ? receivers_.erase(row) : std::next(row);
  }
}

void SnapshotSender::settle_streams() {
  for (auto row = receivers_.begin(); row != receivers_.end();) {
    auto& [node, receiver] = *row;
    if (!receiver.stream.has_value() || goes_on(*receiver.stream)) {
      answer_from_stream(node, receiver);
      ++row;
      continue;
    }
    SYNOD_MARK("sender.stream-fails");
    end_streams(node);
    row = receivers_.erase(row);
  }
}

// Another one would probably fail as well.
void SnapshotSender::end_streams(NodeId node) {
  streams_[node].count = kStreamsInARowMax;
  shared_.outbox.send(node, SnapshotChunk{});
}

// A state that the node has dropped may be wrong, or damaged.
bool SnapshotSender::goes_on(SnapshotStream& stream) {
  if (!learner_.keeps_state()) return false;
  if (!stream.has_begun()) return !shared_.state_hangs;
  const std::uint64_t answer_bytes =
      std::uint64_t{SnapshotRequest::kChunksMax} * shared_.options.limits.snapshot_chunk_bytes;
  return stream.fill(2 * answer_bytes, shared_) &&
         !stream.is_a_burden(state_.state_store()->progress().bytes_kept_for_views);
}

void SnapshotSender::answer_from_stream(NodeId node, Receiver& receiver) {
  if (!receiver.unanswered.has_value() || !receiver.stream->has(receiver.unanswered->offset) ||
      !learner_.keeps_state() || !sent_bytes_.is_left(shared_.now)) {
    return;
  }
  const SnapshotStream& stream = *receiver.stream;
  const SnapshotRequest request = *std::exchange(receiver.unanswered, std::nullopt);
  SnapshotChunk chunk{stream.round(), request.offset, kStreamSize, stream.name()};
  if (request.chunks == 0) return shared_.outbox.send(node, std::move(chunk));
  const std::vector<Payload> chunks =
      stream.chunks_from(request.offset, std::min(request.chunks, SnapshotRequest::kChunksMax),
                         shared_.options.limits.snapshot_chunk_bytes, answer_bytes_max(request));
  chunk.answer_end = request.offset;
  for (const Payload& bytes : chunks) chunk.answer_end += bytes.size();
  sent_bytes_.spend(chunk.answer_end - request.offset, shared_.now);
  for (const Payload& bytes : chunks) {
    chunk.bytes = bytes;
    shared_.outbox.send(node, SnapshotChunk(chunk));
    chunk.offset += bytes.size();
  }
}

}  // namespace synod::protocol
