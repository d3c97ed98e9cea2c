// The memories of the members, as far as this node heard of them: which are alive, and which are
// lost.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A member's memory is lost if the last one that this node heard of is not the one that counts.
class Memories {
 public:
  Memories(const Shared& shared, const Electorates& electorates, const Peers& peers)
      : shared_(shared), electorates_(electorates), peers_(peers) {}

  // Looks now and then which voters are silent.
  void look_for_silent();
  [[nodiscard]] bool is_due() const { return shared_.now >= look_at_; }
  // What changed since the last call.
  [[nodiscard]] std::vector<SilenceChanged> take_news() { return std::exchange(news_, {}); }
  [[nodiscard]] const std::set<NodeId>& silent() const { return silent_; }

  // Counts the losses in every open round, the first of which is `next`: those before a change of
  // members or memories binds need the earlier electorate.
  void count(RoundNum next, bool may_vote) {
    const bool is_current =
        !is_stale_ && may_vote_ == may_vote && counted_peers_ == peers_.version() &&
        counted_version_ == electorates_.version() && counted_first_ == electorates_.at(next);
    if (!is_current) count_anew(next, may_vote);
  }
  // Whether more memories are lost than the quorums of some open round can do without.
  [[nodiscard]] bool lacks_quorum() const { return losses_stood_ < 0; }
  // How many more memories may be lost, so that every open round can still be settled. Voters that
  // are silent, passive or unsure count as lost: the cluster cannot rely on them.
  [[nodiscard]] int further_losses() const { return further_losses_; }
  // Whether a leader that has its mandate can still settle the open rounds.
  [[nodiscard]] bool can_choose() const { return can_choose_; }

  // Whether the cluster stands still for good: too many memories are lost, the caller is not
  // `in_doubt`, and `next` has stayed the next round for as long as it takes to hear of news.
  // Another node must have answered meanwhile: one that others do not hear may have missed
  // everything.
  [[nodiscard]] bool has_stopped(RoundNum next, bool in_doubt, Timestamp answered_at);

 private:
  void count_anew(RoundNum next, bool may_vote);
  [[nodiscard]] AcceptorSet lost_in(const Electorate& electorate) const;
  [[nodiscard]] bool is_absent(NodeId voter) const;
  [[nodiscard]] bool is_unsure(NodeId voter, const Electorate& electorate) const;
  [[nodiscard]] AcceptorSet absent_in(const Electorate& electorate) const;

  const Shared& shared_;
  const Electorates& electorates_;
  const Peers& peers_;

  std::set<NodeId> silent_;
  Timestamp silence_from_;  // Of a voter that was never heard.
  Timestamp look_at_;
  std::vector<SilenceChanged> news_;

  int further_losses_ = 0;
  int losses_stood_ = 0;  // The same if no silent voter is lost.
  bool can_choose_ = true;
  // The inputs of the last count.
  bool is_stale_ = true;
  bool may_vote_ = true;
  std::uint64_t counted_version_ = 0;
  std::uint64_t counted_peers_ = 0;
  ElectoratePtr counted_first_;

  RoundNum stopped_at_;      // The next round, as long as it seems that it can never be settled;
  Timestamp stopped_since_;  // and since when.

  SYNOD_RECORDED(silent_, silence_from_, look_at_, news_, further_losses_, losses_stood_,
                 can_choose_, is_stale_, may_vote_, counted_version_, counted_peers_,
                 counted_first_, stopped_at_, stopped_since_);
};

}  // namespace synod::protocol
