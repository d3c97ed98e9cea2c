// Phase 1b: the acceptor gets a Prepare, and answers with a promise.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/acceptor/trimmed_vote.hpp"

namespace synod::protocol {
namespace {

// A hash of the pages' content and boundaries; 0 for a single page. A repeated answer has the same
// hash, so the candidate can combine pages from both.
std::uint32_t telling_of(const std::vector<Promise>& pages) {
  if (pages.size() == 1) return 0;
  std::uint64_t telling = 0;
  for (const Promise& page : pages) {
    telling = mix(telling + page.accepted.size());
    for (const PlacedEntry& placed : page.accepted) {
      telling = mix(telling ^ mix(placed.round.value()) ^ mix(placed.coord.counter) ^
                    hash_of(placed.entry.id));
    }
  }
  return static_cast<std::uint32_t>(telling) | 1;
}

}  // namespace

AcceptorRole::PrepareAnswer AcceptorRole::prepare(const Prepare& prepare) {
  const Ballot& ballot = prepare.coord;
  if (!is_reasonable(ballot)) return std::monostate();
  note_counter(ballot);
  if (rules_.refuses(ballot)) {
    SYNOD_MARK("acceptor.prepare-outranked");
    return conflict_with(ballot, prepare.round);
  }
  // The same campaign asks again, because its answer may have been lost. The record exists already.
  if (ballot == promised()) {
    SYNOD_MARK("acceptor.prepare-repeated");
    note_votes({ballot, {}}, {ballot, {}});
    return Promising{{}, true};
  }
  if (is_barred(ballot)) return std::monostate();
  CandidateVote vote = trimmed_vote(shared_.options.limits, [&] {
    return voter_.vote_on_candidate({prepare.round, ballot, shared_.now});
  });
  if (!vote.yea) return Abstention{ballot, prepare.round, std::move(vote.sections)};

  shared_.outbox.record(rules_.promise(ballot));
  note_votes({ballot, {}}, {ballot, {}});
  return Promising{std::move(vote.sections)};
}

bool AcceptorRole::answer(const Prepare& prepare, PrepareAnswer answer) {
  const NodeId candidate = prepare.coord.proposer;
  if (auto* const conflict = std::get_if<Conflict>(&answer)) {
    shared_.outbox.send(candidate, std::move(*conflict));
  } else if (auto* const abstention = std::get_if<Abstention>(&answer)) {
    shared_.outbox.send(candidate, std::move(*abstention));
  } else if (auto* const promising = std::get_if<Promising>(&answer)) {
    return sender_.send({prepare.coord, prepare.page, promising->is_repeated},
                        pages(prepare, std::move(promising->vote)));
  }
  return true;
}

// A node can know the chosen entry of a round, and have neither applied it nor kept its acceptance:
// a checkpoint has dropped that, and after a restart the state fails or a lower round is open. The
// chosen entry then stands for the acceptance (H17).
//
// The ballot at which the entry was chosen may be lower than that of the acceptance. So the entry
// is reported at a ballot that outranks all other reports, and that no proposer has. That is safe
// whether or not this node accepted it, because no other entry can be chosen in the round.
std::optional<PlacedEntry> AcceptorRole::report_on(RoundNum round, const Ballot& asked) const {
  const bool is_applied = round <= learner_.applied();
  if (const PlacedRun* const chosen = is_applied ? nullptr : learner_.settled(round)) {
    return PlacedEntry{round, {asked.counter + 1, NodeId(0), Incarnation(0)}, chosen->at(round)};
  }
  return rules_.report(round);
}

std::vector<Promise> AcceptorRole::pages(const Prepare& prepare, VoteSections vote) const {
  SYNOD_CHECK(prepare.coord == promised(), "only a ballot that is promised gets the reports");
  const Limits& limits = shared_.options.limits;
  std::vector<Promise> pages(1);
  // The promise covers no round that the candidate can fetch: the acceptor may have dropped those
  // acceptances (H17).
  const RoundNum speaks_from = std::max(prepare.round, learner_.settled_to().next());
  std::size_t bytes = 0;
  for (RoundNum round = speaks_from, end = votes_end(); round < end; round = round.next()) {
    std::optional<PlacedEntry> report = report_on(round, prepare.coord);
    if (!report.has_value()) continue;
    const bool is_full = pages.back().accepted.size() >= limits.promise_page_entries_max ||
                         bytes + report->entry.payload.size() > limits.promise_page_bytes_max;
    if (is_full && !pages.back().accepted.empty()) {
      SYNOD_MARK("acceptor.promise-in-pages");
      pages.emplace_back();
      bytes = 0;
    }
    bytes += room_of(report->entry);
    pages.back().accepted.push_back(*std::move(report));
  }
  const std::uint32_t telling = telling_of(pages);
  for (std::size_t i = 0; i < pages.size(); ++i) {
    pages[i].telling = telling;
    pages[i].coord = prepare.coord;
    pages[i].round = prepare.round;
    pages[i].speaks_from = speaks_from;
    pages[i].page = static_cast<std::uint32_t>(i);
    pages[i].pages = static_cast<std::uint32_t>(pages.size());
  }
  pages.front().vote = std::move(vote);
  if (SYNOD_BUGGIFY("acceptor.pages-in-reverse")) std::ranges::reverse(pages);
  return pages;
}

// A node that missed the election, and has fetched all entries since, has not promised to this
// leader yet.
void AcceptorRole::grant(const LeaseRequest& request) {
  const Ballot& ballot = request.coord;
  if (!is_reasonable(ballot) || rules_.refuses(request.coord) || is_barred(ballot)) return;
  if (ballot > promised()) {
    note_counter(ballot);
    shared_.outbox.record(rules_.promise(ballot));
  }
  lessor_.on(request);
}

}  // namespace synod::protocol
