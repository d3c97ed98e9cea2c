#include "protocol/leader/canvass.hpp"

#include <algorithm>

namespace synod::protocol {

// A distant candidate needs a round trip for its next step, and a sync besides.
void Canvass::stand_back(NodeId candidate) {
  const Duration pause = std::max(shared_.pace.patience(shared_.options.campaign_timeout / 2),
                                  2 * peers_.round_trip_to(candidate));
  not_before_ = std::max(not_before_, shared_.now.after(pause));
  waits_for_ = candidate;
  // One of this node's beats leaves between then and the end of the pause.
  if (candidate != NodeId())
    asked_from_ = std::max(shared_.now, not_before_.after(-shared_.beat()));
}

// 1. A candidate's Prepare reaches a peer, but not this node. 2. The peer reports that it has no
// leader. 3. The candidate wins, and this node would unseat it.
void Canvass::on(NodeId from, const PeerReport& report, const CoordNum& own_promise) {
  const CoordNum& promised = report.promised;
  const bool is_news =
      promised > std::max({rival_, own_promise, leadership_.latest(), report.leader});
  if (!is_news || promised.proposer == from || promised.proposer == shared_.options.id) return;
  rival_ = promised;
  if (!peers_.is_gone(promised.proposer)) stand_back(promised.proposer);
}

void Canvass::gone(NodeId node) {
  if (node != waits_for_) return;
  not_before_ = std::min(not_before_, shared_.now);
  asked_from_ = Timestamp();
}

void Canvass::begin_rest() {
  not_before_ = std::min(not_before_, shared_.now);
  asked_from_ = goes_last_until_ = Timestamp();
}

bool Canvass::take_turn(const Electorate* electorate, RoundNum applied) {
  const std::optional<int> better =
      electorate != nullptr ? rank(*electorate, applied) : std::nullopt;
  if (!better.has_value()) {
    vacant_since_ = turn_ = Timestamp::max();
    return false;
  }
  vacant_since_ = std::min(vacant_since_, shared_.now);
  // Even the first candidate waits a little: the echoes of better ones may be on their way.
  const Duration step = shared_.pace.patience(shared_.options.back_off);
  const bool goes_last = shared_.now < goes_last_until_;
  const int place = goes_last ? places_back_ : *better;
  // After a rest, the pace may be that of a load that has long ended.
  const Duration first_wait = (shared_.options.rests ? shared_.options.back_off : step) / 8;
  turn_ = std::max(vacant_since_, not_before_).after(place * step + first_wait);
  if (shared_.now < turn_) return false;
  const std::size_t members = electorate->members().size();
  places_back_ = static_cast<int>(members + shared_.prng.below(members));
  goes_last_until_ = shared_.now.after(8 * shared_.pace.patience(shared_.options.quorum_timeout));
  vacant_since_ = turn_ = Timestamp::max();
  return true;
}

std::optional<int> Canvass::rank(const Electorate& electorate, RoundNum applied) const {
  const std::optional<Timestamp> since = leadership_.out_of_touch_since();
  if (!since.has_value() || leadership_.trust() > Duration::zero()) return std::nullopt;
  constexpr std::uint64_t kRoundsBehindMax = 64;
  const NodeId self = shared_.options.id;
  AcceptorSet vacant = electorate.bit_of(self, shared_.options.incarnation);
  AcceptorSet reached = vacant;
  int better = 0;
  bool lacks_much = false;
  for (const auto& [node, row] : peers_.rows()) {
    if (!row.answers(*since, shared_) || !row.report->may_vote) continue;
    const PeerReport& report = *row.report;
    reached |= electorate.bit_of(node, row.memory);
    // Acceptors that never lead do not compete, but a proposer that this node does not hear may be
    // as far as they are. This node would have to fetch the log before it could serve.
    lacks_much =
        lacks_much || (!report.may_campaign && report.applied.above(applied) > kRoundsBehindMax);
    if (report.trust > Duration::zero()) continue;
    // 1. The peer reports that it has no leader. 2. It elects one, and its later echoes are lost.
    // 3. This node hears of that leader from a third node, and would unseat it.
    const Leader& known = leadership_.view();
    if (known.is_known() && row.reached_at < known.since) continue;
    if (row.reached_at < asked_from_) continue;
    if (row.reached_at < counts_from_) continue;
    vacant |= electorate.bit_of(node, row.memory);
    const bool is_ahead = report.applied > applied || (report.applied == applied && node < self);
    if (report.may_campaign && is_ahead) ++better;
  }
  if (lacks_much) better += static_cast<int>(electorate.members().size());
  const bool is_quorum =
      electorate.is_phase1_quorum(vacant) && electorate.is_phase2_quorum(reached);
  return is_quorum ? std::optional(better) : std::nullopt;
}

}  // namespace synod::protocol
