#include "protocol/proposer/retransmitter.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/add_once.hpp"

namespace synod::protocol {
namespace {

// When any of these proposals was last seen on its way to one acceptor. A slow link to another
// acceptor must not delay the copy for this one.
std::optional<Timestamp> last_move(std::span<const OwnProposal> proposals, NodeId to) {
  std::optional<Timestamp> last;
  for (const OwnProposal& proposal : proposals) {
    const std::vector<Move>& moves = proposal.notes().moves;
    const auto move = std::ranges::find(moves, to, &Move::to);
    if (move != moves.end()) last = std::max(last, std::optional(move->at));
  }
  return last;
}

}  // namespace

void Retransmitter::sent() {
  if (resend_at_ == Timestamp::max())
    resend_at_ = shared_.now.after(shared_.jittered(shared_.wait_for_votes()));
}

// A choice never postpones the next repeat, because the proposal for a lower round may be lost. If
// it follows a repeat, the repeats get through, so the rest is repeated soon.
void Retransmitter::chosen(bool is_last) {
  const bool follows_repeat = std::exchange(resends_, 0) > 0;
  if (is_last) return stop();
  if (follows_repeat) resend_within(shared_.options.retransmit_after / 8);
}

void Retransmitter::echoed_by(NodeId acceptor) {
  if (std::erase(withheld_from_, acceptor) > 0) resend_within(shared_.options.retransmit_after / 2);
}

void Retransmitter::resend_within(Duration pause) {
  resend_at_ = std::min(resend_at_, std::max(resent_at_.after(pause), shared_.now));
}

bool Retransmitter::note_transit(const Transit& transit, OwnProposals& proposals) const {
  const auto is_to_receiver = [&transit](const Move& move) { return move.to == transit.node; };
  std::optional<bool> oldest_is_leaving;
  for (OwnProposal& proposal : proposals.all()) {
    if (!proposal.is_open()) continue;
    ProposalNotes& notes = proposal.notes();
    const AcceptorSet receiver = proposal.electorate()->bit_of(transit.node);
    const bool moves = receiver != 0 && proposal.run().end() > transit.round;
    if (moves) {
      std::erase_if(notes.moves, is_to_receiver);
      notes.moves.push_back({transit.node, shared_.now});
    }
    if (!oldest_is_leaving.has_value())
      oldest_is_leaving = moves && (notes.repeated & receiver) == 0;
  }
  return oldest_is_leaving.value_or(false);
}

bool Retransmitter::resend(OwnProposals& proposals, std::uint64_t open_bytes, Duration trust) {
  constexpr int kMessagesMax = 16;
  SYNOD_CHECK(proposals.open_rounds() > 0, "only open proposals are repeated");
  SYNOD_MARK("proposer.resends");
  resent_at_ = shared_.now;
  withheld_from_.clear();
  const bool is_large = Peers::is_large(open_bytes + kEntryOverhead * proposals.open_rounds());
  std::vector<NodeId> served;
  std::span<OwnProposal> rest = proposals.all();
  for (int messages = 0; messages < kMessagesMax; ++messages) {
    rest = {std::ranges::find_if(rest, [this](const OwnProposal& each) { return is_due(each); }),
            rest.end()};
    if (rest.empty()) break;
    const std::span<OwnProposal> joined = joinable(rest);
    send_copy(joined, trust, is_large, served);
    rest = rest.subspan(joined.size());
  }
  for (const NodeId acceptor : served) {
    if (is_large) peers_.note_large_send(acceptor);
  }
  const int sooner = SYNOD_BUGGIFY("proposer.resends-early") ? 20 : 1;
  resend_at_ =
      shared_.now.after(shared_.backed_off(shared_.options.retransmit_after / sooner, ++resends_));
  return withheld_from_.empty();
}

// A proposal that has only just left is not repeated.
bool Retransmitter::is_due(const OwnProposal& proposal) const {
  const Timestamp overdue(shared_.now.microseconds() -
                          (shared_.options.retransmit_after * 3 / 4).count());
  return proposal.is_open() && proposal.notes().asked_at <= overdue;
}

// The first of `proposals`, with as many of its neighbours as are due and fit into one batch. The
// first one has been sent before, so it fits.
std::span<OwnProposal> Retransmitter::joinable(std::span<OwnProposal> proposals) const {
  const Limits& limits = shared_.options.limits;
  const OwnProposal& first = proposals.front();
  std::size_t count = 0;
  std::size_t rounds = 0;
  for (std::size_t bytes = 0; count < proposals.size() && is_due(proposals[count]); ++count) {
    const OwnProposal& next = proposals[count];
    for (const Entry& entry : next.run().entries) bytes += room_of(entry);
    const bool follows = next.run().first == first.run().first.plus(rounds) &&
                         next.electorate() == first.electorate();
    rounds += next.run().entries.size();
    const bool fits = bytes <= limits.batch_bytes_max && rounds <= limits.batch_entries_max;
    if (count > 0 && !(follows && fits)) break;
  }
  return proposals.first(count);
}

// Sends one Propose for `joined` to each acceptor that has not accepted all of them, and adds those
// acceptors to `served`.
void Retransmitter::send_copy(std::span<OwnProposal> joined, Duration trust, bool is_large,
                              std::vector<NodeId>& served) {
  const Electorate& electorate = *joined.front().electorate();
  Propose propose{joined.front().run().coord, joined.front().run().first, {}, {}, trust};
  std::vector<Entry> entries;
  AcceptorSet have_all = electorate.all();
  Timestamp sent_at;
  for (OwnProposal& proposal : joined) {
    const EntryRun& more = proposal.run().entries;
    ProposalNotes& notes = proposal.notes();
    entries.append_range(more);
    have_all &= proposal.accepted_by().all;
    if (notes.provenance.is_bound) propose.bound += static_cast<std::uint32_t>(more.size());
    sent_at = std::max(sent_at, notes.sent_at);
    // For large proposals, Peers keeps this time for each acceptor.
    if (!is_large) notes.asked_at = shared_.now;
  }
  propose.entries = std::move(entries);
  propose.listeners = listening_learners(electorate, shared_);
  std::vector<NodeId> to = shared_.without_self(electorate.ids(~have_all));
  std::erase_if(to, [&](NodeId acceptor) {
    const std::optional<Timestamp> moved_at = last_move(joined, acceptor);
    const Timestamp left_at = moved_at ? peers_.written_by(acceptor, *moved_at) : sent_at;
    const bool waits = (is_large || moved_at.has_value()) && !peers_.is_drained(acceptor, left_at);
    add_once(waits ? withheld_from_ : served, acceptor);
    return waits;
  });
  for (const NodeId acceptor : to) {
    for (OwnProposal& proposal : joined) proposal.notes().repeated |= electorate.bit_of(acceptor);
  }
  shared_.outbox.send(std::move(to), std::move(propose));
}

}  // namespace synod::protocol
