// One bid for leadership: phase 1, from its Prepare to a mandate or to giving up.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include <synod/append.hpp>
#include <synod/message.hpp>

#include "protocol/paxos/mandate.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Runs at most one campaign at a time (H7). The campaign ends when a quorum has promised, none can
// any more, or it times out. One conflict is not a veto.
//
// With five or more nodes on slow links, a node that has sent its promise can disturb a campaign
// that still waits for other promises.
class Election {
 public:
  explicit Election(Shared& shared) : shared_(shared) {}

  enum class Verdict { kOpen, kWon, kLost, kContradiction };

  [[nodiscard]] bool is_running() const { return running_; }
  [[nodiscard]] CoordNum coord() const { return mandate_.coord(); }
  // Whether a campaign may begin: none is running, and the pause after a lost one is over.
  [[nodiscard]] bool may_start() const { return !running_ && shared_.now >= not_before_; }
  [[nodiscard]] Timestamp may_start_at() const { return not_before_; }
  void end_pause_by(Timestamp latest) { not_before_ = std::min(not_before_, latest); }
  [[nodiscard]] Timestamp asked_at() const { return asked_at_; }
  // Begins a bid for `round` and everything after it; the Prepare leaves after the records so far.
  void start(CoordNum coord, RoundNum round, ElectoratePtr electorate);
  // With `holds`, the next bid sends no Prepare until release().
  void hold_next(bool holds) { holds_next_ = holds; }
  // Whether the Prepare is held back, although this node's own promise is durable.
  [[nodiscard]] bool awaits_release() const { return running_ && is_held_ && has_own_promise_; }
  // Requires: awaits_release().
  void release();
  Verdict on(NodeId from, Incarnation incarnation, const Promise& promise);
  Verdict on(NodeId from, Incarnation incarnation, const Conflict& conflict);
  Verdict on(NodeId from, Incarnation incarnation, const Abstention& abstention);
  // A part of a large promise has come from `node`.
  void promise_arrives(NodeId node);
  // Asks again, or gives up when the time is over.
  Verdict tick();
  [[nodiscard]] Timestamp deadline() const;

  // As Mandate::missing_page_of().
  [[nodiscard]] std::optional<std::uint32_t> missing_page_of(NodeId id) const {
    return mandate_.missing_page_of(id);
  }
  // After kWon.
  [[nodiscard]] Mandate take_mandate();
  // Ends the bid; the next one has to wait a while, longer each time.
  void lose();
  // Ends the bid without a pause.
  void stop() { running_ = false; }
  // The mandate settles entries: the pauses start over.
  void forgive() {
    losses_ = 0;
    worked_ = true;
  }
  // The leader lost its mandate, to a rival or because voters refuse a round. If it settled
  // nothing, this counts as a lost bid: otherwise nodes campaign for ever, without any pause.
  void overtaken();
  // Why the campaign failed.
  [[nodiscard]] AppendError error() const;

 private:
  [[nodiscard]] Verdict verdict() const;
  Verdict refused(AcceptorSet by, NodeId from, const Abstention* abstention);
  void ask(bool again);
  [[nodiscard]] std::vector<NodeId> others() const;
  void plan_repeat();
  void pause();

  Shared& shared_;
  bool running_ = false;
  bool holds_next_ = false;
  bool is_held_ = false;
  bool has_own_promise_ = false;
  ElectoratePtr electorate_;
  RoundNum round_;
  Mandate mandate_;
  AcceptorSet refusals_ = 0;
  bool outranked_ = false;
  std::vector<Refusal> abstentions_;
  std::uint32_t attempts_ = 0;
  Timestamp asked_at_;
  Timestamp ask_again_at_;
  Timestamp give_up_at_;
  Timestamp not_before_;
  std::uint32_t losses_ = 0;
  bool worked_ = true;  // The last mandate settled something.

  SYNOD_RECORDED(running_, holds_next_, is_held_, has_own_promise_, electorate_, round_, mandate_,
                 refusals_, outranked_, abstentions_, attempts_, asked_at_, ask_again_at_,
                 give_up_at_, not_before_, losses_, worked_);
};

}  // namespace synod::protocol
