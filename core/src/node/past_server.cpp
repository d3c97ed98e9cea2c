#include "node/past_server.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/probe.hpp>

#include "protocol/shared/shared.hpp"

namespace synod {

PastSize past_size_for(std::uint64_t state_bytes, const Limits& limits) {
  // A smaller state is copied in a moment.
  constexpr std::uint64_t kLargeStateBytes = 32u << 20;
  const std::uint64_t share = state_bytes >= kLargeStateBytes ? state_bytes / 2 : 0;
  return {std::min(std::max(share, limits.journaled_bytes_min), limits.journaled_bytes_max),
          limits.journaled_bytes_max};
}

void PastServer::measure() {
  measure_at_ = shared_.now.after(shared_.options.replica.idle_interval);
  const std::uint64_t state_bytes =
      store_ != nullptr ? store_->life()->health().stored_bytes : work_.snapshot_bytes();
  size_ = past_size_for(state_bytes, shared_.options.replica.limits);
  storage_.keep_past(size_);
}

// A stranger's short question must not cost a long read.
void PastServer::hear(NodeId asker, const protocol::Fetch& fetch) {
  if (size_.bytes > 0 && shared_.replica->knows(asker)) heard_.push_back({asker, fetch});
}

void PastServer::sort_out(std::vector<Outgoing>& messages) {
  std::erase_if(messages, [this](const Outgoing& outgoing) { return takes(outgoing); });
  heard_.clear();
  serve();
}

bool PastServer::takes(const Outgoing& outgoing) {
  const auto* const message = std::get_if<protocol::Entries>(&outgoing.message);
  if (message == nullptr || outgoing.to.size() != 1) return false;
  const NodeId asker = outgoing.to.front();
  const auto heard = std::ranges::find_if(heard_, [&](const Heard& each) {
    return each.asker == asker && each.fetch.nonce == message->nonce &&
           each.fetch.first == message->first;
  });
  if (heard == heard_.end()) return false;
  if (heard->fetch.last < message->first) {
    return std::ranges::any_of(held_, [&](const Answer& each) {
      return each.asker == asker && each.message.nonce == ~message->nonce;
    });
  }
  if (!is_worth_reading(*message)) return false;
  const RoundNum full = message->first.plus(shared_.options.replica.limits.fetch_entries_max);
  const RoundNum end = std::min(full, message->retained_from);
  hold({asker, std::min(heard->fetch.last, end.previous()), *message});
  return true;
}

// A node that begins with nothing, or lacks very many small entries, is quicker with a snapshot.
bool PastServer::is_worth_reading(const protocol::Entries& message) const {
  constexpr std::uint64_t kBytesOfARound = 128;
  const bool is_dropped = message.entries.empty() && message.first < message.retained_from;
  return is_dropped && message.first > RoundNum(1) &&
         message.retained_from.above(message.first) <= size_.bytes / kBytesOfARound;
}

// An answer that has to give way is like one that the network has lost.
void PastServer::hold(Answer answer) {
  constexpr std::ptrdiff_t kAnswersMax = 4;  // For the node itself, and for its decorations.
  if (std::ranges::count(held_, answer.asker, &Answer::asker) == kAnswersMax) {
    held_.erase(std::ranges::find(held_, answer.asker, &Answer::asker));
  }
  held_.push_back(std::move(answer));
}

void PastServer::serve() {
  for (Answer& answer : std::exchange(held_, {})) {
    const Progress progress = fill(answer);
    if (progress != Progress::kReady) {
      if (progress == Progress::kWaits) held_.push_back(std::move(answer));
      continue;
    }
    answer.message.entries.empty() ? SYNOD_MARK("past.lacks-the-entries")
                                   : SYNOD_MARK("past.serves-entries");
    leaving_.emplace_back(std::vector<NodeId>{answer.asker}, std::move(answer.message));
  }
}

// The storage may be in the middle of its own work.
void PastServer::serve_later() {
  runtime_.post(lifetime_.guard([this] {
    if (shared_.active()) driver_.run_as_turn([this] { serve(); });
  }));
}

PastServer::Progress PastServer::fill(Answer& answer) {
  const std::function<void()> on_progress = lifetime_.guard([this] {
    if (shared_.active()) serve_later();
  });
  for (;;) {
    const RoundNum next = answer.message.first.plus(answer.message.entries.size());
    if (next > answer.last) return Progress::kReady;
    auto read = storage_.read_past(next, answer.last.above(next) + 1, on_progress);
    // An empty answer would make the other node fetch a snapshot.
    if (absl::IsResourceExhausted(read.status())) return Progress::kDropped;
    if (!read.ok() && !absl::IsNotFound(read.status())) report(answer.asker, read.status());
    if (read.ok() && read->empty()) return Progress::kWaits;
    if (!read.ok() || !add(*std::move(read), answer)) return Progress::kReady;
  }
}

bool PastServer::add(std::vector<PlacedEntry> entries, Answer& answer) const {
  std::vector<PlacedEntry>& taken = answer.message.entries;
  for (PlacedEntry& placed : entries) {
    answer.bytes += protocol::room_of(placed.entry);
    const bool is_next = placed.round == answer.message.first.plus(taken.size());
    const bool fits =
        taken.empty() || answer.bytes <= shared_.options.replica.limits.fetch_bytes_max;
    if (!is_next || !fits || placed.round > answer.last) return false;
    taken.push_back(std::move(placed));
  }
  return true;
}

void PastServer::report(NodeId asker, const absl::Status& damage) {
  const std::string text(damage.message());
  if (std::exchange(last_damage_, text) == text) return;
  work_.note_damage();
  driver_.show(Warning{"this node's storage is damaged (" + text + "), so node " +
                       to_string(asker) + " may need a snapshot to catch up: check the disk"});
}

}  // namespace synod
