#include "protocol/paxos/acceptor.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod::protocol::paxos {

// The proposer of the promised ballot relies on this acceptor's reports. An acceptance at a lower
// ballot, made afterwards, could help to choose an entry of which that proposer has not heard.
bool Acceptor::refuses(const Ballot& ballot) const { return ballot < promised_; }

PromiseRecord Acceptor::promise(const Ballot& ballot) {
  SYNOD_CHECK(ballot >= promised_, "a promise never falls");
  promised_ = ballot;
  return {ballot};
}

std::optional<PlacedEntry> Acceptor::report(RoundNum round) const {
  SYNOD_CHECK(round >= accepted_.first(), "a promise does not speak for a forgotten round");
  const HeldRun* const run = accepted_.find(round);
  if (run == nullptr) return std::nullopt;
  SYNOD_CHECK(run->coord <= promised_, "no acceptance is above the promise");
  return run->placed(round);
}

AcceptedRecord Acceptor::accept(PlacedRun run, std::uint64_t sequence) {
  SYNOD_CHECK(run.coord >= promised_, "an acceptor accepts nothing below its promise");
  SYNOD_CHECK(!run.entries.empty(), "an acceptance has an entry");
  // This acceptor may have missed the Prepare. Without the promise, a lower ballot could later
  // replace this acceptance, although a quorum has counted it.
  promised_ = run.coord;
  accepted_.put(run, sequence);
  return {std::move(run)};
}

void Acceptor::forget_below(RoundNum round) { accepted_.drop_below(round); }

void Acceptor::restore(const PromiseRecord& record) {
  promised_ = std::max(promised_, record.coord);
}

void Acceptor::restore(const AcceptedRecord& record) {
  const PlacedRun& run = record.run;
  // Accepting has raised the promise without a record of its own.
  restore(PromiseRecord{run.coord});

  // The acceptance with the highest ballot stays. Its record is durable, so it needs no sequence.
  for (RoundNum at = std::max(run.first, accepted_.first()); at < run.end(); at = at.next()) {
    const HeldRun* const before = accepted_.find(at);
    if (before == nullptr || before->coord <= run.coord) accepted_.put(run.part(at, at.next()), 0);
  }
}

std::vector<AcceptedRecord> Acceptor::renew_records(std::uint64_t sequence) {
  std::vector<AcceptedRecord> records;
  accepted_.renew(accepted_.first(), sequence,
                  [&records](const PlacedRun& run) { records.push_back({run}); });
  return records;
}

}  // namespace synod::protocol::paxos
