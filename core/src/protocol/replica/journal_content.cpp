#include "protocol/replica/journal_content.hpp"

#include <algorithm>
#include <string>
#include <variant>

#include <synod/probe.hpp>

#include "protocol/log/commit_mark.hpp"

namespace synod::protocol {

void JournalContent::replay_genesis(const std::vector<Record>& records) {
  for (const Record& record : records) {
    if (const auto* const genesis = std::get_if<GenesisRecord>(&record))
      founding_.restore(*genesis);
  }
}

void JournalContent::replay(const std::vector<Record>& records) {
  for (const Record& record : records) {
    std::visit([this](const auto& each) { restore(each); }, record);
  }
  if (founding_.complete_map() != nullptr) check_founding();
}

void JournalContent::check_founding() {
  if (violations_.any()) return;
  if (const std::string why = founding_.contradiction(); !why.empty()) violations_.report(why);
}

void JournalContent::expect(const KnownLoss& loss) {
  loss_ = loss;
  if (loss.snapshot == RoundNum(0)) return;
  learner_.lose_snapshot(loss.snapshot);
  acceptor_.installed(loss.snapshot);
  replayed_mark_ = loss.snapshot;
}

void JournalContent::end_replay() {
  check_founding();
  if (loss_.has_value()) shared_.floor = find_floor(std::max(loss_->last_round, replayed_mark_));
}

// An acceptance that is here comes after the last hole, so it is the round's last one.
bool JournalContent::lacks(RoundNum round) const {
  return round > std::max(learner_.applied(), loss_->snapshot) &&
         learner_.settled(round) == nullptr && acceptor_.accepted(round) == nullptr;
}

RoundNum JournalContent::find_floor(RoundNum highest) const {
  const RoundNum bottom = std::max(learner_.applied(), loss_->snapshot);
  for (RoundNum round = highest; round > bottom; round = round.previous()) {
    if (lacks(round)) return round;
  }
  return loss_->snapshot;
}

void JournalContent::restore(const CommittedRecord& committed) {
  if (learner_.learn(committed.placed, 0) == Learner::Learned::kContradiction) {
    violations_.report_contradiction("this node's journal contains two entries for round " +
                                     to_string(committed.placed.round));
  }
}

void JournalContent::restore(const CommitMarkRecord& mark) {
  RoundNum round = std::max(learner_.applied(), replayed_mark_).next();
  for (; round <= mark.round; round = round.next()) {
    const PlacedRun* const settled = learner_.settled(round);
    const auto* held =
        chosen_entry<PlacedRun>(round, mark.round, settled, acceptor_.accepted(round));
    if (held == nullptr && loss_.has_value()) continue;
    if (held == nullptr) {
      return violations_.report_contradiction("this node's journal lacks the entry of round " +
                                              to_string(round) + ", which it says was committed");
    }
    if (held == settled) continue;
    SYNOD_MARK("replica.replay-commits-what-was-accepted");
    (void)learner_.learn(held->part(round, round.next()), 0);
  }
  replayed_mark_ = std::max(replayed_mark_, mark.round);
}

void JournalContent::write_checkpoint(RoundNum round) {
  shared_.outbox.begin_checkpoint(round);
  doubts_.write_anew();
  founding_.write_anew();
  participant_.write_anew();
  alarm_.write_anew();
  voids_.write_anew();
  acceptor_.write_anew();
  const auto accepted = [this](RoundNum at) {
    const HeldRun* held = acceptor_.accepted(at);
    const PlacedRun* settled = learner_.settled(at);
    return held != nullptr && settled != nullptr && held->at(at) == settled->at(at);
  };
  learner_.write_anew(round, accepted);
  // An earlier program may have applied what this one cannot, and only the mark shows that (H31).
  const RoundNum mark = std::min(replayed_mark_, learner_.settled_to());
  if (mark > std::max(round, learner_.applied())) shared_.outbox.record(CommitMarkRecord{mark});
}

}  // namespace synod::protocol
