#include "protocol/snapshots/snapshot_receiver.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

void SnapshotReceiver::begin(NodeId sender, RoundNum round) {
  if (saver_.lacks_space()) return end();
  sender == this->sender() ? release_saver() : end();
  transfer_ = Transfer{sender, {{std::max(round, shared_.floor)}}};
  window_ = 1;
  wait_ = shared_.options.retransmit_after;
  heard_at_ = shared_.now;
  tell_at_ = shared_.now.after(shared_.beat());
  ask_anew();
}

void SnapshotReceiver::end() {
  if (!transfer_.has_value()) return;
  shared_.outbox.send(transfer_->sender, Retain{});
  forget();
}

void SnapshotReceiver::forget() {
  release_saver();
  transfer_.reset();
  question_.reset();
}

void SnapshotReceiver::release_saver() {
  if (!is_fetching() || !transfer_->has_saver) return;
  if (transfer_->is_stream()) return stager_->abandon();
  if (saver_.is_receiving()) saver_.abandon();
}

void SnapshotReceiver::ask_anew() {
  question_ = Question{shared_.now};
  progress_at_ = shared_.now;
  ask(window_);
}

void SnapshotReceiver::ask(std::uint32_t chunks) {
  question_->answer_end = 0;
  question_->is_probe = chunks == 0;
  question_->again_at = shared_.now.after(shared_.before_repeat(wait_, question_->repeats));
  shared_.outbox.send(transfer_->sender,
                      SnapshotRequest{transfer_->name.round, transfer_->received, chunks});
}

void SnapshotReceiver::on(NodeId from, const SnapshotChunk& chunk) {
  if (!question_.has_value() || from != transfer_->sender) return;
  if (chunk.is_coming) {
    question_->asked_at = progress_at_ = shared_.now;
    question_->repeats = std::min(question_->repeats, 1u);
    return;
  }
  const SnapshotName name{{chunk.round, chunk.size}, chunk.checksum};
  if (chunk.size == 0 || name != transfer_->name) {
    // This probably answers a request from before the transfer. Ignore it, unless no other comes.
    if (transfer_->received > 0 && question_->repeats == 0) return;
    if (chunk.size == 0) return end();
    if (transfer_->received > 0) SYNOD_MARK("receiver.chunk-of-another-snapshot");
    release_saver();
    transfer_ = Transfer{from, name};
    question_->answer_end = 0;
  }
  if (chunk.bytes.size() > 0) return take(chunk);
  // The answer to a probe has overtaken the chunk, so the chunk is lost.
  if (question_->is_probe && chunk.offset == transfer_->received) ask(1);
}

void SnapshotReceiver::take(const SnapshotChunk& chunk) {
  Transfer& transfer = *transfer_;
  const bool fits = chunk.offset < chunk.size && chunk.bytes.size() <= chunk.size - chunk.offset;
  if (!fits || chunk.offset < transfer.received) {
    SYNOD_MARK("receiver.chunk-twice");
    return;
  }
  auto& early = transfer.early;
  early[chunk.offset] = chunk.bytes;
  if (early.size() > SnapshotRequest::kChunksMax) early.erase(std::prev(early.end()));
  if (chunk.offset > transfer.received) return;
  for (; !early.empty() && early.begin()->first <= transfer.received; early.erase(early.begin())) {
    if (early.begin()->first < transfer.received) continue;
    transfer.received += early.begin()->second.size();
    transfer.ready.push_back(early.begin()->second);
  }
  progress_at_ = shared_.now;
  question_->again_at = shared_.now.after(wait_);
  question_->answer_end = std::max(question_->answer_end, std::min(chunk.answer_end, chunk.size));
  const bool has_room = transfer.ready.size() < SnapshotRequest::kChunksMax;
  if (transfer.received < question_->answer_end && has_room) return;
  // An answer delays the beats on the same link, so it must take much less than their time-out.
  const Duration took = shared_.now.since(question_->asked_at);
  const bool is_quick = took < shared_.options.quorum_timeout / 3;
  window_ = std::clamp(is_quick ? window_ * 2 : window_ / 2, 1u, SnapshotRequest::kChunksMax);
  wait_ = shared_.wait_after(took);
  question_.reset();
}

void SnapshotReceiver::feed_saver() {
  Transfer& transfer = *transfer_;
  if (transfer.ready.empty() || (!transfer.has_saver && !saver_.is_idle())) return;
  if (!std::exchange(transfer.has_saver, true)) saver_.receive(transfer.name);
  if (!saver_.has_room()) return;
  for (Payload& bytes : std::exchange(transfer.ready, {})) saver_.add(std::move(bytes));
  transfer.is_whole = transfer.received == transfer.name.size;
  if (transfer.is_whole) give_ups_ = 0;
}

void SnapshotReceiver::feed_stager() {
  Transfer& transfer = *transfer_;
  if (transfer.ready.empty()) return;
  if (!std::exchange(transfer.has_saver, true)) stager_->begin(transfer.name.round);
  if (!stager_->has_room()) return;
  stager_->add(std::exchange(transfer.ready, {}));
  transfer.is_whole = stager_->has_all();
  if (!transfer.is_whole) return;
  give_ups_ = 0;
  question_.reset();
}

// The sender's next offer is a saved snapshot.
bool SnapshotReceiver::was_refused() const {
  if (!transfer_->is_stream()) return transfer_->has_saver && !saver_.is_receiving();
  return stager_ == nullptr || !stager_->is_able() || (transfer_->has_saver && stager_->is_idle());
}

void SnapshotReceiver::settle(RoundNum useful_from) {
  if (!is_fetching()) return;
  if (was_refused() || (transfer_->name.size > 0 && transfer_->name.round < useful_from)) {
    SYNOD_MARK("receiver.snapshot-leads-nowhere");
    return end();
  }
  transfer_->is_stream() ? feed_stager() : feed_saver();
  if (!question_.has_value()) {
    if (transfer_->ready.empty() && !transfer_->is_whole) ask_anew();
    return;
  }
  if (shared_.now < question_->again_at) return;
  if (has_waited_in_vain()) return give_up();
  ++question_->repeats;
  ask(0);
}

void SnapshotReceiver::give_up() {
  SYNOD_MARK("receiver.gives-up");
  give_ups_ = std::min(give_ups_ + 1, 4);
  // The sender may be busy saving a large state. Its snapshot then serves the next attempt.
  if (transfer_->received == 0) return forget();
  shared_.outbox.event(Warning{"node " + to_string(transfer_->sender) +
                               " has stopped sending its snapshot, so this node fetches one anew"});
  end();
}

void SnapshotReceiver::made_progress(RoundNum applied) {
  if (!transfer_.has_value() || question_.has_value()) return;
  progress_at_ = shared_.now;
  if (shared_.now < tell_at_) return;
  tell_at_ = shared_.now.after(shared_.beat());
  shared_.outbox.send(transfer_->sender, Retain{std::max(applied, transfer_->name.round).next()});
}

// The more the node would have to fetch again, the longer it waits. It also waits longer
// after each attempt that it gave up: the link may be slow. While it hears no node at all, no other
// sender would do better, so it keeps what it has for as long as the sender keeps its place.
bool SnapshotReceiver::has_waited_in_vain() const {
  SYNOD_CHECK(transfer_, "a transfer is under way");
  const auto megabytes = static_cast<int>(std::min<std::uint64_t>(transfer_->received >> 20, 100));
  const Timestamp due =
      progress_at_.after(((12 << give_ups_) + megabytes) * shared_.options.retransmit_after);
  const Duration break_max = kBreakIntervalsMax * shared_.options.idle_interval;
  const bool is_worth_keeping = transfer_->received > 0 && shared_.now.since(heard_at_) < break_max;
  return (is_worth_keeping ? heard_at_ : shared_.now) > due;
}

Timestamp SnapshotReceiver::deadline() const {
  return question_.has_value() ? question_->again_at : Timestamp::max();
}

}  // namespace synod::protocol
