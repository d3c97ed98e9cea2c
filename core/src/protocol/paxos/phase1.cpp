#include "protocol/paxos/phase1.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol::paxos {

// Reports are taken at once, even from a promise that never becomes whole. That does no harm: if an
// entry is chosen, every report at its ballot or a higher one has that entry.
bool Phase1::take(const Promiser& from, const Promise& page) {
  SYNOD_CHECK(page.coord == ballot_, "a promise counts only for its own ballot");
  // The acceptor has settled the lower rounds, so win() will begin above them. After the win the
  // leader may still propose in those rounds, and then needs their reports.
  if (!is_won_) reports_.drop_below(std::max(first_, page.speaks_from));

  auto known = std::ranges::find(promisers_, from.id, &Promiser::id);
  if (known == promisers_.end()) known = promisers_.insert(known, Promiser());
  // The acceptor's first whole promise stands. A repeat may speak for other rounds, but adds
  // nothing that matters: the acceptor has accepted nothing at a lower ballot since.
  const bool is_repeat = known->is_whole && known->incarnation == from.incarnation;
  if (is_repeat) {
    known->asked_for = std::max(known->asked_for, from.asked_for);
    return true;
  }
  *known = from;
  return std::ranges::all_of(page.accepted, [this](const PlacedEntry& report) {
    return report.round < reports_.first() || merge(report);
  });
}

// Keeps the report with the highest ballot. If any entry is chosen in that round at a lower ballot
// than this proposer's, it is the entry of that report (section 2.2).
bool Phase1::merge(const PlacedEntry& report) {
  last_reported_ = std::max(last_reported_, report.round);
  Report* const highest = reports_.find(report.round);
  if (highest == nullptr) {
    reports_.put(report.round, {report.coord, report.entry});
    return true;
  }
  if (report.coord == highest->ballot) return report.entry.id == highest->entry.id;
  SYNOD_MARK("mandate.two-numbers-in-one-round");
  if (report.coord > highest->ballot) *highest = {report.coord, report.entry};
  return true;
}

const Promiser* Phase1::promiser_of(NodeId id) const {
  const auto promiser = std::ranges::find(promisers_, id, &Promiser::id);
  return promiser != promisers_.end() ? &*promiser : nullptr;
}

bool Phase1::has_promise_of(NodeId id) const {
  const Promiser* const promiser = promiser_of(id);
  return promiser != nullptr && promiser->is_whole;
}

Votes Phase1::promises(const Electorate& electorate, RoundNum round) const {
  Votes votes;
  for (const Promiser& promiser : promisers_) {
    // A partial promise does not count: a missing page may report a chosen entry.
    if (!promiser.is_whole) continue;
    // Nor does a promise count below the rounds for which it speaks, since the acceptor may have
    // forgotten what it accepted there.
    if (round < promiser.speaks_from) continue;
    const Votes vote = electorate.vote_of(promiser.id, promiser.incarnation);
    // An unsure promise may be from a later incarnation than the one that the electorate names, or
    // from an earlier one. An earlier one must not count: the named incarnation may have forgotten
    // that promise, and could then accept a lower ballot with a sure vote.
    //
    // The incarnation is a later one if it has answered a Prepare for a round of this electorate,
    // which begins at from(). A proposer asks about a round only when it knows its electorate, so
    // the named incarnation existed by then. The proposer's own incarnation is a later one too,
    // because it is running now.
    const bool is_own =
        promiser.id == ballot_.proposer && promiser.incarnation == ballot_.incarnation;
    const bool is_later = is_own || promiser.asked_for >= electorate.from();
    if (vote.sure != 0 || is_later) votes |= vote;
  }
  return votes;
}

// Only a quorum of the round's own electorate is certain to share an acceptor with the quorum that
// may have chosen an entry there. So the win says nothing about a round with another electorate.
bool Phase1::covers(const Electorate& electorate, RoundNum round,
                    const Assurances& assurances) const {
  return electorate.elects(promises(electorate, round), assurances);
}

RoundNum Phase1::spoken_for_from() const {
  RoundNum from = first_;
  for (const Promiser& promiser : promisers_) {
    if (promiser.is_whole) from = std::max(from, promiser.speaks_from);
  }
  return from;
}

NodeId Phase1::furthest() const {
  const RoundNum from = spoken_for_from();
  for (const Promiser& promiser : promisers_) {
    if (promiser.is_whole && promiser.speaks_from == from) return promiser.id;
  }
  return NodeId(0);
}

void Phase1::win(const Electorate& electorate, const Assurances& assurances) {
  SYNOD_CHECK(!is_won_, "a ballot is won once");
  SYNOD_CHECK(covers(electorate, spoken_for_from(), assurances), "a quorum has promised");
  is_won_ = true;
  if (spoken_for_from() > first_) SYNOD_MARK("mandate.starts-above-what-it-asked");
  // Even a partial promise makes take() drop reports. Those rounds must not pass for free ones.
  first_ = std::max(spoken_for_from(), reports_.first());
  reports_.drop_below(first_);
}

const Entry* Phase1::bound_entry(RoundNum round) const {
  SYNOD_CHECK(round >= reports_.first(), "a round whose reports are forgotten is not proposed");
  const Report* const highest = reports_.find(round);
  return highest != nullptr ? &highest->entry : nullptr;
}

bool Phase1::allows(const PlacedRun& run) const {
  for (RoundNum at = run.first; at < std::min(run.end(), bound_end()); at = at.next()) {
    const Entry* const bound = bound_entry(at);
    if (bound != nullptr && bound->id != run.at(at).id) return false;
  }
  return true;
}

void Phase1::forget_below(RoundNum round) {
  if (round > reports_.first()) reports_.drop_below(round);
}

// A quorum has accepted nothing in this round, and will refuse every lower ballot.
bool Phase1::finds_free(const Electorate& electorate, RoundNum round,
                        const Assurances& assurances) const {
  SYNOD_CHECK(is_won_, "only a leader knows where its reports begin");
  return round >= first_ && round > last_reported_ && covers(electorate, round, assurances);
}

}  // namespace synod::protocol::paxos
