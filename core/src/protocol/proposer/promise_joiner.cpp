#include "protocol/proposer/promise_joiner.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {
namespace {

// Whether an acceptor can have sent the page, and phase 1 can keep its reports in bounded memory.
// Limits::accepted_ahead_max is far below both bounds.
bool is_possible(const Promise& page, const paxos::Phase1& phase1) {
  constexpr std::uint32_t kPagesMax = 1u << 20;
  constexpr std::uint64_t kRoundsMax = 1u << 22;
  if (page.pages > kPagesMax || page.page >= page.pages) return false;
  const RoundNum base =
      phase1.is_won() ? std::min(page.speaks_from, phase1.reports_from()) : page.speaks_from;
  return std::ranges::all_of(page.accepted, [&](const PlacedEntry& report) {
    return report.round >= page.speaks_from && report.round.above(base) <= kRoundsMax;
  });
}

}  // namespace

PromiseJoiner::Added PromiseJoiner::add(paxos::Phase1& phase1, NodeId from, Incarnation incarnation,
                                        const Promise& page) {
  if (!is_possible(page, phase1)) return Added::kNothing;
  auto answer = std::ranges::find(answers_, from, &Answer::from);
  if (answer == answers_.end()) answer = answers_.insert(answer, Answer());
  paxos::Promiser promiser{from, incarnation, page.speaks_from, page.round};
  const paxos::Promiser* const known = phase1.promiser_of(from);
  const bool is_same_incarnation = known != nullptr && known->incarnation == incarnation;

  bool is_new = false;
  if (!is_same_incarnation || !known->is_whole) {
    // Pages of different answers do not form one promise. Between the answers, the acceptor may
    // have applied more rounds, or lost its journal.
    const bool is_same_answer = is_same_incarnation && known->speaks_from == page.speaks_from &&
                                answer->telling == page.telling &&
                                answer->pages_seen.size() == page.pages;
    if (is_same_answer) {
      promiser.asked_for = std::max(known->asked_for, page.round);
    } else {
      if (known != nullptr) SYNOD_MARK("mandate.promise-starts-anew");
      *answer = {from, page.telling, std::vector<bool>(page.pages), page.pages};
    }
    is_new = !answer->pages_seen[page.page];
    answer->pages_seen[page.page] = true;
    if (is_new) --answer->pages_missing;
    promiser.is_whole = answer->pages_missing == 0;
  }
  if (!phase1.take(promiser, page)) return Added::kContradiction;
  if (!is_new) return Added::kNothing;
  return promiser.is_whole ? Added::kWhole : Added::kPart;
}

std::optional<std::uint32_t> PromiseJoiner::missing_page_of(NodeId id) const {
  const auto answer = std::ranges::find(answers_, id, &Answer::from);
  if (answer == answers_.end()) return 0;
  const auto missing = std::ranges::find(answer->pages_seen, false);
  if (missing == answer->pages_seen.end()) return std::nullopt;
  return static_cast<std::uint32_t>(missing - answer->pages_seen.begin());
}

void PromiseJoiner::ask(std::vector<NodeId> acceptors, const Prepare& prepare,
                        Outbox& outbox) const {
  std::erase_if(acceptors, [&](NodeId id) {
    const std::uint32_t page = missing_page_of(id).value_or(0);
    if (page > 0) outbox.send_after_records(id, Prepare{prepare.round, prepare.coord, page});
    return page > 0;
  });
  outbox.send_after_records(std::move(acceptors), Prepare(prepare));
}

}  // namespace synod::protocol
