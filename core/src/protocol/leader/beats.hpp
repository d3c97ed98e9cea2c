// When this node sends its beats, and to whom (ADR 31).
#pragma once

#include <cstdint>

#include <synod/message.hpp>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The first beat of a node that starts at rest (ADR 64). No other beat names its own sender.
[[nodiscard]] inline bool is_summary(NodeId sender, const Beat& beat) {
  return beat.unheard.size() == 1 && beat.unheard.front() == sender;
}
// It wants no echo, and so has no time.
[[nodiscard]] inline bool is_last_summary(NodeId sender, const Beat& beat) {
  return beat.sent_at == 0 && is_summary(sender, beat);
}

// A follower that hears its leader, and a node that is no member, beat more slowly than the others.
class Beats {
 public:
  Beats(Shared& shared, const Electorates& electorates, const Peers& peers)
      : shared_(shared), electorates_(electorates), peers_(peers) {}

  [[nodiscard]] Timestamp deadline() const { return beat_at_; }
  // To the members of all known rounds. A leader adds which of them it does not hear.
  void send(const PeerReport& report, bool leads);
  // These leave the time of the next beat to plan().
  void send_summary(const PeerReport& report) { summarise(report, last_beat_ = shared_.now); }
  void send_last_summary(const PeerReport& report) { summarise(report, Timestamp()); }
  // The next beat is due then, unless there is news.
  void plan(Timestamp due) {
    if (!has_news_) beat_at_ = due;
  }
  // There is news: the next beat is due after a short pause.
  void send_soon();
  [[nodiscard]] bool has_news() const { return has_news_; }
  [[nodiscard]] Timestamp last() const { return last_beat_; }
  // The last beat serves for a question that is due by then.
  [[nodiscard]] Timestamp asked_until() const { return last_beat_.after(shared_.beat() / 32); }
  // With Tuning::rests, proposals and acceptances stand in for beats. Call the first when they end
  // a rest, and the second when a follower gets one. Neither delays news.
  void begin_pause();
  void extend_pause();

  // Call it after each beat. True once, after about four quorum_timeouts out of touch in a row.
  [[nodiscard]] bool count_out_of_touch(bool is_out);

 private:
  void summarise(const PeerReport& report, Timestamp at);

  Shared& shared_;
  const Electorates& electorates_;
  const Peers& peers_;
  std::uint64_t beats_out_of_touch_ = 0;
  Timestamp last_beat_ = shared_.now;
  Timestamp beat_at_ = shared_.now.after(shared_.beat());
  Timestamp woke_at_;
  bool has_news_ = false;

  SYNOD_RECORDED(beats_out_of_touch_, last_beat_, beat_at_, woke_at_, has_news_);
};

}  // namespace synod::protocol
