#include "journal/follow/log_replay.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "protocol/log/commit_mark.hpp"
#include "protocol/log/learner.hpp"

namespace synod::follow {

LogReplay::LogReplay(protocol::SnapshotHead head, const Digests& digests, const AppliedLog& applied,
                     Selection selection)
    : digests_(digests),
      applied_(selection == Selection::kEffects ? applied : kAllApplied),
      selection_(selection),
      window_(head.round),
      origins_(std::move(head.origins)),
      time_step_(head.time_step),
      digest_(head.digest),
      is_founded_(head.round > RoundNum(0)) {}

LogReplay::LogReplay(const Bookmark& from, const Stretches& known, const Digests& digests,
                     Selection selection)
    : digests_(digests),
      applied_(kAllApplied),
      selection_(selection),
      window_(from.after),
      known_(&known),
      origins_(0),
      digest_(from.digest),
      is_founded_(true) {}

Bookmark LogReplay::bookmark(const BatchPlace& next) const {
  Bookmark mark{window_.through(), digest_, next};
  for (const auto& [round, held] : held_) {
    if (held.place.number < mark.place.number) mark.place = held.place;
  }
  return mark;
}

void LogReplay::add(const Record& record, const BatchPlace& place) {
  if (has_gap_) return;
  if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
    const PlacedRun& run = accepted->run;
    for (RoundNum at = run.first; at < run.end(); at = at.next())
      hold(run.placed(at), false, place);
  } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
    hold(committed->placed, true, place);
  } else if (const auto* const mark = std::get_if<CommitMarkRecord>(&record)) {
    cross_snapshots(mark->round);
    apply_through(mark->round);
  } else if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) {
    if (!std::exchange(is_founded_, true)) origins_ = protocol::Origins(genesis->map.origins_max);
  }
  while (window_.through() < applied_.last && knows_next(RoundNum(0))) apply_next();
}

// The snapshot may hold rounds of another node's state. Its digest covers only the ids, and two
// copies of an entry may differ in what they release. A node that lags needs the very copy that was
// chosen, so for it only a mark before the checkpoint proves an acceptance (H18).
void LogReplay::add_checkpoint(RoundNum round) {
  if (selection_ == Selection::kAllRounds && window_.through() < round) has_gap_ = true;
  cross_snapshots(round);
}

void LogReplay::hold(PlacedEntry placed, bool is_committed, const BatchPlace& place) {
  if (placed.round <= window_.through()) return;
  Held& held = held_.try_emplace(held_.end(), placed.round)->second;
  if (held.is_committed) return;
  held_payload_bytes_ += placed.entry.payload.size() - held.entry.payload.size();
  held = {placed.coord, std::move(placed.entry), is_committed, place};
}

// 1. The node accepts an entry, but another one is chosen. 2. It installs a snapshot above that
// round. 3. Its next commit mark passes the round, as if the acceptance were the chosen entry.
void LogReplay::cross_snapshots(RoundNum up_to) {
  for (auto snapshot = digests_.upper_bound(window_.through());
       !has_gap_ && snapshot != digests_.end() && snapshot->first <= up_to; ++snapshot) {
    has_gap_ = !leads_to(snapshot->first, snapshot->second);
    apply_through(snapshot->first);
  }
}

bool LogReplay::leads_to(RoundNum round, std::uint64_t digest) const {
  RoundNum reached = window_.through();
  std::uint64_t found = digest_;
  for (auto held = held_.begin(); reached < round; ++held) {
    reached = reached.next();
    if (held == held_.end() || held->first != reached) return false;
    found = protocol::Learner::digest_after(found, reached, held->second.entry);
  }
  return found == digest;
}

void LogReplay::apply_through(RoundNum round) {
  while (window_.through() < round && knows_next(round)) apply_next();
  has_gap_ = has_gap_ || window_.through() < round;
}

bool LogReplay::knows_next(RoundNum mark) const {
  if (has_gap_ || !is_founded_ || held_.empty()) return false;
  const auto& [round, held] = *held_.begin();
  if (round != window_.through().next()) return false;
  return protocol::chosen_entry(round, mark, held.is_committed ? &held : nullptr, &held) != nullptr;
}

void LogReplay::apply_next() {
  const auto& [round, held] = *held_.begin();
  bool is_skipped = false;
  if (known_ == nullptr) {
    const bool is_void = std::ranges::binary_search(applied_.voids, round);
    is_skipped =
        selection_ == Selection::kEffects &&
        protocol::skip_reason(origins_, time_step_, round, held.entry, is_void).has_value();
    is_skipped_.push_back(is_skipped);
  } else if (const Stretch* const stretch = known_->find(round.previous())) {
    is_skipped = stretch->is_skipped[round.previous().above(stretch->from.after)];
  } else {
    has_gap_ = lacks_verdict_ = true;
    return;
  }
  selection_ == Selection::kAllRounds ? window_.add_round({round, held.coord, held.entry})
                                      : window_.add(held.entry, is_skipped);
  held_payload_bytes_ -= held.entry.payload.size();
  digest_ = protocol::Learner::digest_after(digest_, round, held.entry);
  held_.erase(held_.begin());
}

}  // namespace synod::follow
