#include "protocol/leader/beats.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/probe.hpp>

namespace synod::protocol {

void Beats::send(const PeerReport& report, bool leads) {
  Beat beat{static_cast<std::uint64_t>(shared_.now.microseconds()), report, {}};
  std::vector<NodeId> members = electorates_.members_left();
  const bool is_member = std::erase(members, shared_.options.id) > 0;
  // A follower that has not yet echoed a new leader sends its own beats only so often.
  const Timestamp since = shared_.now.after(-shared_.options.quorum_timeout);
  if (leads && !peers_.has_rested(since)) {
    for (const NodeId member : members) {
      if (!peers_.has_heard(member, since)) beat.unheard.push_back(member);
    }
  }
  // A leader that rests renews the trust only when it is asked.
  const bool is_told = beat.report.hops == 1 && !shared_.options.rests;
  const bool is_at_ease = is_told || (!is_member && !members.empty());
  const int sooner = SYNOD_BUGGIFY("replica.beats-early") ? 8 : 1;
  last_beat_ = shared_.now;
  has_news_ = false;
  const Duration usual = (is_at_ease ? shared_.slow_beat() : shared_.beat()) / sooner;
  beat_at_ = shared_.now.after(shared_.trust_limit.plan_beat(usual, shared_.now));
  shared_.outbox.send(std::move(members), std::move(beat));
}

void Beats::summarise(const PeerReport& report, Timestamp at) {
  const auto sent_at = static_cast<std::uint64_t>(at.microseconds());
  shared_.outbox.send(shared_.without_self(electorates_.members_left()),
                      Beat{sent_at, report, {shared_.options.id}});
}

// At once if this node stops: it gets no further turn.
void Beats::send_soon() {
  has_news_ = true;
  beat_at_ = std::min(beat_at_,
                      shared_.is_shut_down ? shared_.now : last_beat_.after(shared_.beat() / 32));
}

void Beats::begin_pause() {
  woke_at_ = shared_.now;
  // The time-outs may have shrunk since the last pause was planned.
  plan(shared_.now);
  extend_pause();
}

void Beats::extend_pause() {
  if (has_news_) return;
  const Timestamp latest = std::max(last_beat_, woke_at_).after(shared_.slow_beat());
  // Under overload votes are slow, and beats would add to it. Two beats still fit into the trust.
  const Duration pause = 2 * shared_.beat();
  beat_at_ = std::max(beat_at_, std::min(shared_.now.after(pause), latest));
}

bool Beats::count_out_of_touch(bool is_out) {
  beats_out_of_touch_ = is_out ? beats_out_of_touch_ + 1 : 0;
  return beats_out_of_touch_ == 16;
}

}  // namespace synod::protocol
