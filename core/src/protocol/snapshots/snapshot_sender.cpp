#include "protocol/snapshots/snapshot_sender.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {
namespace {

// In idle_intervals. After so much silence a receiver no longer slows the appends. It is silent
// while it loads a large state that has no pieces.
constexpr int kSilenceWhileSlowing = 5;

}  // namespace

// --- Requests.

bool SnapshotSender::on(NodeId from, const SnapshotRequest& request) {
  const auto tell = [&](bool is_coming) {
    shared_.outbox.send(from, SnapshotChunk{.is_coming = is_coming});
  };
  if (const auto reading = readings_.find(from); reading != readings_.end()) {
    tell(!shared_.hangs(reading->second.since.value_or(shared_.now)));
    return false;
  }
  if (takes_for_stream(from, request)) return false;
  if (serve(from, request)) return false;
  const std::optional<RoundNum> taking = saver_.taking_whole();
  const bool is_under_way = taking.has_value() && suits(*taking, from, request);
  const bool is_coming =
      !is_busy_for(from) && !saver_.has_trouble() && (is_under_way || may_take_for(from, request));
  tell(is_coming);
  if (!is_coming) {
    keep_for_return(from);
    return false;
  }
  SYNOD_MARK("sender.receiver-waits-for-a-snapshot");
  enter(from, is_under_way ? *taking : learner_.applied()).waiting = request;
  return !is_under_way;
}

// 1. A part takes so long that the receiver is sent to other nodes, which cannot help it. 2. This
// node drops the entries above the snapshot. 3. The snapshot is saved and of no use, and so is the
// next one.
void SnapshotSender::keep_for_return(NodeId node) {
  const std::optional<RoundNum> taking = saver_.taking_whole();
  if (!taking.has_value() || !saver_.has_trouble() || !electorates_.welcomes(node)) return;
  if (taking->next() < learner_.retained_from()) return;
  kept_ =
      Kept{taking->next(), shared_.now.after(kSilenceWhileSlowing * shared_.options.idle_interval)};
}

bool SnapshotSender::suits(RoundNum snapshot, NodeId asker, const SnapshotRequest& request) const {
  // The receiver's program may no longer read an earlier version.
  return snapshot >= std::max(request.round, learner_.upgraded_in()) &&
         snapshot.next() >= learner_.retained_from() &&
         snapshot <= electorates_.last_round_for(asker, shared_.options.peers);
}

bool SnapshotSender::is_fetching(const Receiver& receiver) const {
  return offered_.has_value() && !receiver.waiting && !receiver.stream &&
         receiver.needs_from == offered_->round.next();
}

bool SnapshotSender::is_heard(const Receiver& receiver) const {
  return shared_.now.since(receiver.heard_at) <
         kSilenceWhileSlowing * shared_.options.idle_interval;
}

// Whether another node's transfer goes first. A guest gives way to a member.
bool SnapshotSender::is_busy_for(NodeId asker) const {
  return std::ranges::any_of(receivers_, [&](const auto& row) {
    const auto& [node, receiver] = row;
    return node != asker && is_fetching(receiver) && is_heard(receiver) &&
           (electorates_.welcomes(node) || !electorates_.welcomes(asker));
  });
}

bool SnapshotSender::may_take_for(NodeId asker, const SnapshotRequest& request) const {
  return learner_.keeps_state() && learner_.applied() >= request.round && !saver_.is_receiving() &&
         learner_.applied() <= electorates_.last_round_for(asker, shared_.options.peers);
}

SnapshotSender::Receiver& SnapshotSender::enter(NodeId node, RoundNum snapshot) {
  Receiver& receiver = receivers_[node];
  if (receiver.needs_from != snapshot.next()) {
    receiver = {snapshot.next(), learner_.applied_bytes() - backlog()};
  }
  receiver.heard_at = shared_.now;
  return receiver;
}

// False if no saved snapshot will do.
bool SnapshotSender::serve(NodeId node, SnapshotRequest request) {
  // A snapshot of the same round replaces even a held one, and may have other bytes.
  if (held().has_value() && saver_.saved().has_value() && held() == saver_.saved()->round) {
    offered_ = saver_.saved();
  }
  const auto goes_on = [&] { return request.offset > 0 && request.round == offered_->round; };
  const auto will_do = [&](const auto& name) {
    return name && !name->is_stub && suits(name->round, node, request);
  };
  if (!(will_do(offered_) && goes_on()) && !is_busy_for(node) && will_do(saver_.saved())) {
    offered_ = saver_.saved();
  }
  if (!will_do(offered_)) return false;
  if (offered_ != saver_.saved()) SYNOD_MARK("sender.sends-a-replaced-snapshot");
  const std::uint64_t offset = goes_on() && request.offset < offered_->size ? request.offset : 0;
  const std::uint64_t size = std::min(answer_bytes_max(request), offered_->size - offset);
  enter(node, offered_->round).waiting.reset();
  if (request.chunks == 0) {
    shared_.outbox.send(node,
                        SnapshotChunk{offered_->round, offset, offered_->size, offered_->checksum});
    return true;
  }
  readings_[node] = {*offered_};
  waiting_reads_.push_back({{offered_->round, offset, size}, node});
  start_reads();
  return true;
}

// At a low rate, answers are small instead of rare: the link gets no bursts, and the receivers do
// not seem silent.
std::uint64_t SnapshotSender::answer_bytes_max(const SnapshotRequest& request) const {
  const std::uint64_t chunks = std::min(request.chunks, SnapshotRequest::kChunksMax);
  const std::uint64_t asked = chunks * shared_.options.limits.snapshot_chunk_bytes;
  return sent_bytes_.rate() == 0 ? asked : std::min(asked, sent_bytes_.rate() / 10 + 1);
}

void SnapshotSender::start_reads() {
  for (; !waiting_reads_.empty() && sent_bytes_.is_left(shared_.now); waiting_reads_.pop_front()) {
    const SnapshotRead& read = waiting_reads_.front();
    sent_bytes_.spend(read.range.size, shared_.now);
    readings_.at(read.receiver).since = shared_.now;
    shared_.outbox.read(read);
  }
}

Timestamp SnapshotSender::deadline() const {
  const auto waits = [](const auto& row) {
    const Receiver& receiver = row.second;
    return receiver.unanswered.has_value() && receiver.stream->has(receiver.unanswered->offset);
  };
  const bool is_held_back = !waiting_reads_.empty() || std::ranges::any_of(receivers_, waits);
  return is_held_back ? sent_bytes_.left_at() : Timestamp::max();
}

bool SnapshotSender::on(const SnapshotRead& read) {
  const SnapshotName name = readings_.extract(read.receiver).mapped().name;
  const auto& [round, offset, size] = read.range;
  if (read.error.empty()) {
    const std::uint64_t step = shared_.options.limits.snapshot_chunk_bytes;
    for (std::uint64_t at = 0; at < size; at += step) {
      shared_.outbox.send(
          read.receiver,
          SnapshotChunk{round, offset + at, name.size, name.checksum,
                        read.bytes.slice(at, std::min(step, size - at)), offset + size});
    }
    return false;
  }
  SYNOD_MARK("sender.cannot-read-its-snapshot");
  shared_.outbox.send(read.receiver, SnapshotChunk{});
  if (offered_ == name) offered_.reset();
  if (saver_.saved() != name) return false;
  saver_.set_saved(std::nullopt);
  shared_.outbox.event(
      Warning{"this node cannot read its snapshot, and takes a new one: check its disk (" +
              read.error + ")"});
  return true;
}

// --- The entries above the snapshot.

void SnapshotSender::on(NodeId from, const Retain& retain) {
  if (retain.from == RoundNum(0)) receivers_.erase(from);
  const auto row = receivers_.find(from);
  if (row == receivers_.end()) return;
  row->second.needs_from = std::max(row->second.needs_from, retain.from);
  row->second.heard_at = shared_.now;
}

void SnapshotSender::settle() {
  start_reads();
  if (kept_.has_value() &&
      (shared_.now > kept_->until || backlog() > shared_.options.limits.backlog_bytes_max)) {
    kept_.reset();
  }
  if (receivers_.empty()) return offered_.reset();
  std::erase_if(receivers_, [this](const auto& row) {
    const bool waits_in_vain = row.second.waiting.has_value() && saver_.has_trouble();
    if (waits_in_vain) {
      shared_.outbox.send(row.first, SnapshotChunk{});
      keep_for_return(row.first);
    }
    return waits_in_vain || shared_.now.since(row.second.heard_at) >
                                kBreakIntervalsMax * shared_.options.idle_interval;
  });
  drop_hopeless();
  settle_streams();
  for (auto& [node, receiver] : receivers_) {
    if (receiver.waiting.has_value()) serve(node, *receiver.waiting);
    slow_for(node, receiver);
  }
  const auto fetches = [this](const auto& row) { return is_fetching(row.second); };
  if (std::ranges::none_of(receivers_, fetches)) offered_.reset();
}

void SnapshotSender::slow_for(NodeId node, Receiver& receiver) {
  const bool may_slow = electorates_.welcomes(node) && is_heard(receiver);
  const std::uint64_t appended = learner_.applied_bytes() - receiver.began_at_bytes;
  receiver.rate_max = may_slow ? brakes_[node].rate(appended, shared_) : 0;
  if (receiver.rate_max == 0 || std::exchange(receiver.was_reported, true)) return;
  SYNOD_MARK("sender.slows-the-appends");
  shared_.outbox.event(Warning{
      "node " + to_string(node) +
      " is catching up from this node's snapshot, so the cluster is slowing appends. To let more "
      "entries accumulate before appends are slowed, raise Limits::backlog_bytes_max"});
}

// Only the receivers that are furthest behind cause the backlog.
void SnapshotSender::drop_hopeless() {
  std::erase_if(receivers_, [this](const auto& row) {
    const bool is_member = electorates_.welcomes(row.first);
    const std::uint64_t backlog_max = is_member ? shared_.options.limits.backlog_bytes_max : 0;
    if (row.second.needs_from > learner_.retained_from() || backlog() <= backlog_max) return false;
    SYNOD_MARK("sender.backlog-is-too-large");
    if (row.second.rate_max > 0) brakes_[row.first].wear_out();
    // A silent receiver may have caught up from another node.
    if (!is_heard(row.second) || !is_member) return true;
    shared_.outbox.event(
        Warning{"node " + to_string(row.first) +
                " is too slow to catch up from this node's snapshot, and has to begin again: "
                "check its network and its disk, or raise Limits::backlog_bytes_max"});
    return true;
  });
}

std::uint64_t SnapshotSender::backlog() const {
  const std::uint64_t retained = learner_.retained_bytes();
  return retained - std::min(retained, shared_.options.limits.retained_bytes_max);
}

RoundNum SnapshotSender::needed_from() const {
  RoundNum lowest = learner_.applied().next();
  if (kept_.has_value()) lowest = std::min(lowest, kept_->from);
  for (const auto& [node, receiver] : receivers_) lowest = std::min(lowest, receiver.needs_from);
  return lowest;
}

std::optional<RoundNum> SnapshotSender::held() const {
  return offered_.has_value() ? std::optional(offered_->round) : std::nullopt;
}

std::uint64_t SnapshotSender::rate_max() const {
  std::uint64_t rate = 0;
  for (const auto& [node, receiver] : receivers_) rate = lower_rate(rate, receiver.rate_max);
  return rate;
}

void SnapshotSender::show(SnapshotStatus& status) const {
  for (const auto& [node, receiver] : receivers_) status.receivers.push_back(node);
}

}  // namespace synod::protocol
