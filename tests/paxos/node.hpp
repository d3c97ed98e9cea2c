// The real paxos::Acceptor with a journal.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "protocol/paxos/acceptor.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

// Its duties are that no vote leaves before its record is durable, and that a promise reports on
// every round for which it speaks. A line with a Breach acts only in the searches that must fail.
//
// A vote is one step, in which the record either becomes durable or is lost in a crash. No order of
// events is missed by that, because other nodes see nothing of a vote whose record is still being
// written. A crash after the record is a Restart, and the answer is then a message that is lost.
class Node {
 public:
  struct OnPrepare {
    Ballot ballot;
    RoundNum round;
    bool crashes;  // Before the record is durable.
  };
  struct OnPropose {
    PlacedRun run;
    bool crashes;
  };
  // The node learns what is chosen in all rounds below `end`, and records that at once.
  struct Settle {
    RoundNum end;
  };
  struct Restart {};
  struct Checkpoint {};
  // The node restarts in its next life, with only the first records of its journal.
  struct LoseRecords {
    std::size_t kept;
  };
  using Input = std::variant<OnPrepare, OnPropose, Settle, Restart, Checkpoint, LoseRecords>;

  struct Output {
    std::vector<Promise> promise = {};  // Its pages.
    std::optional<PlacedRun> accepted = {};
    std::size_t life = 0;
  };

  Node(const Instance& instance, std::size_t acceptor)
      : instance_(instance), losses_left_(acceptor == 0 ? instance.losses : 0) {}

  Output step(const Input& input) {
    Output output = std::visit([this](const auto& each) { return on(each); }, input);
    output.life = life_;
    if (commits(Breach::kNone)) check_vote(output);
    return output;
  }

  [[nodiscard]] std::size_t life() const { return life_; }
  [[nodiscard]] const paxos::Acceptor& acceptor() const { return acceptor_; }

  // A journal matters only by what a restart, or a loss of records, would make of it.
  [[nodiscard]] std::string fingerprint() const {
    std::set<std::string> after_loss;
    for (std::size_t kept = 0; losses_left_ > 0 && kept <= journal_.size(); ++kept) {
      after_loss.insert(fingerprint_of(replay(kept)));
    }
    return fingerprint_of(acceptor_, replay(journal_.size()), after_loss, losses_left_, life_,
                          voted_at_);
  }

 private:
  using Record = std::variant<PromiseRecord, AcceptedRecord, Settle>;

  Output on(const OnPrepare& prepare) {
    if (acceptor_.refuses(prepare.ballot)) return {};
    const PromiseRecord record = acceptor_.promise(prepare.ballot);
    Output answer{.promise = pages_for(prepare)};
    const bool leaves = write(record, prepare.crashes) || commits(Breach::kPromisesBeforeRecord);
    return leaves ? answer : Output();
  }

  Output on(const OnPropose& propose) {
    const PlacedRun& run = propose.run;
    if (acceptor_.refuses(run.coord) || run.first < unsettled()) return {};
    const AcceptedRecord record = acceptor_.accept(run, 0);
    const bool leaves = write(record, propose.crashes) || commits(Breach::kAcceptsBeforeRecord);
    return leaves ? Output{.accepted = record.run} : Output();
  }

  Output on(const Settle& settle) {
    if (settle.end <= unsettled()) return {};
    acceptor_.forget_below(settle.end);
    if (commits(Breach::kSettlingForgetsLaterRounds)) acceptor_.forget_acceptances();
    journal_.emplace_back(settle);
    return {};
  }

  Output on(Restart /*restart*/) {
    acceptor_ = replay(journal_.size());
    return {};
  }

  Output on(Checkpoint /*checkpoint*/) {
    journal_ = {Settle{unsettled()}, PromiseRecord{acceptor_.promised()}};
    for (AcceptedRecord& record : acceptor_.renew_records(0)) {
      journal_.emplace_back(std::move(record));
    }
    return {};
  }

  Output on(const LoseRecords& loss) {
    if (losses_left_ == 0 || loss.kept > journal_.size()) return {};
    --losses_left_;
    if (!commits(Breach::kKeepsIncarnationAfterLoss)) ++life_;
    journal_.resize(loss.kept);
    on(Restart());
    voted_at_ = acceptor_.promised();
    return {};
  }

  // A check, which decides nothing: only a loss of records lets a node vote below an earlier vote.
  void check_vote(const Output& vote) {
    if (!vote.accepted.has_value() && vote.promise.empty()) return;
    const Ballot ballot = vote.accepted.has_value() ? vote.accepted->coord : vote.promise[0].coord;
    if (ballot < voted_at_) throw Complaint("the acceptor has voted at a higher ballot before");
    voted_at_ = ballot;
  }

  // Returns whether the record has become durable.
  bool write(const Record& record, bool crashes) {
    if (crashes) {
      on(Restart());
    } else {
      journal_.push_back(record);
    }
    return !crashes;
  }

  [[nodiscard]] paxos::Acceptor replay(std::size_t records) const {
    paxos::Acceptor acceptor;
    for (const Record& record : std::span(journal_).first(records)) {
      if (const auto* promise = std::get_if<PromiseRecord>(&record)) acceptor.restore(*promise);
      if (const auto* accepted = std::get_if<AcceptedRecord>(&record)) acceptor.restore(*accepted);
      if (const auto* settle = std::get_if<Settle>(&record)) acceptor.forget_below(settle->end);
    }
    return acceptor;
  }

  // If promises have pages, each round has its own, even if there is nothing to report.
  [[nodiscard]] std::vector<Promise> pages_for(const OnPrepare& prepare) const {
    const RoundNum from = std::max(prepare.round, unsettled());
    std::vector<Promise> pages(instance_.has_pages ? kRoundsMax : 1);
    for (RoundNum round = from; round < round_at(kRoundsMax); round = round.next()) {
      const std::optional<PlacedEntry> report = acceptor_.report(round);
      if (report.has_value()) pages[place_of(round) % pages.size()].accepted.push_back(*report);
    }
    // The pages of one answer share a `telling`, so that no page of another answer joins them.
    const std::size_t telling =
        instance_.has_pages ? std::hash<std::string>()(fingerprint_of(pages)) : 0;
    for (std::uint32_t number = 0; Promise& page : pages) {
      page.coord = prepare.ballot;
      page.round = prepare.round;
      page.speaks_from = commits(Breach::kSpeaksForSettledRounds) ? prepare.round : from;
      page.page = number++;
      page.pages = static_cast<std::uint32_t>(pages.size());
      page.telling = static_cast<std::uint32_t>(telling);
    }
    return pages;
  }

  [[nodiscard]] RoundNum unsettled() const { return acceptor_.accepted().first(); }
  [[nodiscard]] bool commits(Breach breach) const { return instance_.breach == breach; }

  const Instance& instance_;
  paxos::Acceptor acceptor_;
  std::vector<Record> journal_;
  std::size_t losses_left_;
  std::size_t life_ = 0;
  Ballot voted_at_;
};

}  // namespace synod::paxos_search
