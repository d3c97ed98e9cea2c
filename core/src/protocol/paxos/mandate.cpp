#include "protocol/paxos/mandate.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

namespace {

// More pages, or rounds further up, than any acceptor can have: Limits::accepted_ahead_max is far
// below both.
constexpr std::uint32_t kPagesMax = 1u << 20;
constexpr std::uint64_t kRoundsMax = 1u << 22;

bool reasonable(const Promise& page) {
  if (page.pages == 0 || page.pages > kPagesMax || page.page >= page.pages) return false;
  return std::all_of(page.accepted.begin(), page.accepted.end(), [&](const PlacedEntry& placed) {
    return placed.round >= page.speaks_from && placed.round.above(page.speaks_from) <= kRoundsMax;
  });
}

}  // namespace

Mandate::Added Mandate::add(NodeId from, Incarnation incarnation, const Promise& page) {
  if (!reasonable(page)) return Added::kNothing;
  // The lower rounds are settled, whichever nodes promise later, so drop their reported entries.
  if (electing_) forced_.drop_below(std::max(first_, page.speaks_from));
  // A promise that reports such distant rounds does not count, because the report could not be
  // kept.
  const bool far = std::any_of(page.accepted.begin(), page.accepted.end(), [&](const auto& placed) {
    return placed.round.above(forced_.first()) > kRoundsMax;
  });
  if (far) return Added::kNothing;
  auto promiser = std::find_if(promisers_.begin(), promisers_.end(),
                               [&](const Promiser& known) { return known.id == from; });
  if (promiser == promisers_.end()) {
    promisers_.emplace_back();
    promiser = std::prev(promisers_.end());
    promiser->id = from;
  }
  if (promiser->incarnation == incarnation)
    promiser->asked_for = std::max(promiser->asked_for, page.round);
  if (promiser->complete() && promiser->incarnation == incarnation) return Added::kNothing;
  // Pages of different answers do not form one promise, so start again. The acceptor may have
  // applied more rounds, or lost its memory, between the answers.
  const bool same_answer =
      promiser->incarnation == incarnation && promiser->speaks_from == page.speaks_from &&
      promiser->telling == page.telling && promiser->pages_seen.size() == page.pages;
  if (!same_answer) {
    if (!promiser->pages_seen.empty()) SYNOD_MARK("mandate.promise-starts-anew");
    *promiser = {
        from,       incarnation, page.speaks_from, page.telling, std::vector<bool>(page.pages),
        page.pages, page.round};
  }
  const bool is_new = !promiser->pages_seen[page.page];
  if (is_new && promiser->pages_missing > 0) --promiser->pages_missing;
  promiser->pages_seen[page.page] = true;
  for (const PlacedEntry& placed : page.accepted) {
    if (placed.round >= forced_.first() && !merge(placed)) return Added::kContradiction;
  }
  if (promiser->complete()) return Added::kComplete;
  return is_new ? Added::kPart : Added::kNothing;
}

// Keeps the entry with the highest number: if any entry was chosen in that round, it is this one
// (Lamport, "Paxos Made Simple", section 2.2). Returns false for two entries at one number.
bool Mandate::merge(const PlacedEntry& placed) {
  last_reported_ = std::max(last_reported_, placed.round);
  Forced* forced = forced_.find(placed.round);
  if (forced == nullptr) {
    forced_.put(placed.round, {placed.coord, placed.entry});
    return true;
  }
  if (placed.coord == forced->coord) return placed.entry.id == forced->entry.id;
  SYNOD_MARK("mandate.two-numbers-in-one-round");
  if (placed.coord > forced->coord) *forced = {placed.coord, placed.entry};
  return true;
}

// A partial promise does not count: a missing page may report a chosen entry.
Votes Mandate::promises(const Electorate& electorate, RoundNum round) const {
  Votes votes;
  for (const Promiser& promiser : promisers_) {
    const bool covers = promiser.speaks_from <= round;
    if (!promiser.complete() || !covers) continue;
    const Votes vote = electorate.vote_of(promiser.id, promiser.incarnation);
    // The promise of an earlier incarnation may be forgotten by the one that counts (H1). An answer
    // is from a later one if the question was asked when the electorate was known.
    const bool is_own =
        promiser.id == coord_.proposer && promiser.incarnation == coord_.incarnation;
    const bool is_later = is_own || promiser.asked_for >= electorate.from();
    if (vote.sure != 0 || is_later) votes |= vote;
  }
  return votes;
}

bool Mandate::finds_free(const Electorate& electorate, RoundNum round,
                         const Assurances& assurances) const {
  const bool is_unreported = round > last_reported_;
  return round >= first_ && is_unreported &&
         electorate.elects(promises(electorate, round), assurances);
}

RoundNum Mandate::spoken_for_from() const {
  RoundNum from = first_;
  for (const Promiser& promiser : promisers_) {
    if (promiser.complete()) from = std::max(from, promiser.speaks_from);
  }
  return from;
}

NodeId Mandate::furthest() const {
  for (const Promiser& promiser : promisers_) {
    if (promiser.complete() && promiser.speaks_from == spoken_for_from()) return promiser.id;
  }
  return NodeId(0);
}

bool Mandate::has_promise_of(NodeId id) const {
  return std::any_of(promisers_.begin(), promisers_.end(), [&](const Promiser& promiser) {
    return promiser.id == id && promiser.complete();
  });
}

std::optional<std::uint32_t> Mandate::missing_page_of(NodeId id) const {
  const auto promiser = std::ranges::find(promisers_, id, &Promiser::id);
  if (promiser == promisers_.end()) return 0;
  if (promiser->complete()) return std::nullopt;
  const auto missing = std::ranges::find(promiser->pages_seen, false);
  return static_cast<std::uint32_t>(missing - promiser->pages_seen.begin());
}

void Mandate::ask(std::vector<NodeId> acceptors, RoundNum round, Outbox& outbox) const {
  std::erase_if(acceptors, [&](NodeId id) {
    const std::uint32_t page = missing_page_of(id).value_or(0);
    if (page > 0) outbox.send_after_records(id, Prepare{round, coord_, page});
    return page > 0;
  });
  outbox.send_after_records(std::move(acceptors), Prepare{round, coord_});
}

void Mandate::start_where_spoken_for() {
  SYNOD_CHECK(electing_, "an election is won once");
  electing_ = false;
  if (spoken_for_from() > first_) SYNOD_MARK("mandate.starts-above-what-it-asked");
  first_ = spoken_for_from();
  // Even a partial promise makes add() drop reports. The leader must not take those rounds as free.
  first_ = std::max(first_, forced_.first());
  forced_.drop_below(first_);
}

}  // namespace synod::protocol
