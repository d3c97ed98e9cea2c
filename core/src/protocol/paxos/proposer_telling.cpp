// How the proposer sends commits and repeats proposals.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/add_once.hpp"
#include "base/earliest.hpp"

#include "protocol/paxos/proposer.hpp"

namespace synod::protocol {

// Acceptors hold the entries already, so the commit only names their ids. It waits for the next
// proposal, which carries it without a message of its own.
void Proposer::tell(const Flight& flight) {
  SYNOD_CHECK(flight.is_chosen, "the leader commits only chosen entries");
  const PlacedRun& run = flight.run;
  const Electorate& electorate = *flight.electorate;
  const bool whole = !shared_.options.acceptances_to_learners &&
                     electorate.members().size() > electorate.acceptors().size();
  std::uint64_t bytes = 0;
  for (std::size_t i = 0; whole && i < run.entries.size(); ++i) bytes += room_of(run.entries[i]);
  // A commit with whole entries must fit into a frame, like a proposal.
  const bool is_full = untold_bytes_ + bytes > shared_.options.limits.batch_bytes_max;
  if (untold_to_ != nullptr && (untold_to_ != flight.electorate || is_full)) flush_commits();
  untold_bytes_ += bytes;
  untold_to_ = flight.electorate;
  const bool joins = !untold_.empty() && untold_.back().coord == run.coord &&
                     untold_.back().first.plus(untold_.back().ids.size()) == run.first;
  if (untold_.empty()) untold_ = shared_.spares.commits.take();
  if (!joins) {
    untold_.push_back({run.first, run.coord, shared_.spares.committed_ids.take()});
    untold_.back().ids.reserve(run.entries.size());
  }
  for (const Entry& entry : run.entries) untold_.back().ids.push_back(entry.id);

  if (whole) std::ranges::move(entries_of(run), std::back_inserter(untold_whole_));
  // Acceptors that refused the entries get them whole, at once.
  if (const AcceptorSet without = flight.rejected | flight.refused; without != 0) {
    SYNOD_MARK("proposer.tells-who-refused");
    shared_.outbox.send(without_self(electorate.ids(without)), Commit{entries_of(run), {}});
  }
  const NodeId origin = flight.provenance.tell_at_once;
  if (origin != NodeId(0) && origin != shared_.options.id) add_once(told_at_once_, origin);
  tell_by_ = std::min(tell_by_, shared_.now.after(shared_.options.commit_delay));
}

void Proposer::send_to_origins() {
  std::vector<NodeId> origins = std::exchange(told_at_once_, {});
  if (untold_.empty()) return;
  Commit commit;
  commit.by_id = untold_;
  commit.entries = untold_whole_;
  shared_.outbox.send(std::move(origins), std::move(commit));
}

[[gnu::noinline]] void Proposer::flush_commits() {
  tell_by_ = Timestamp::max();
  told_at_once_.clear();
  untold_bytes_ = 0;
  if (untold_to_ == nullptr) return;
  const ElectoratePtr electorate = std::exchange(untold_to_, nullptr);
  if (!untold_whole_.empty()) {
    Commit commit;
    commit.entries = std::exchange(untold_whole_, {});
    shared_.outbox.send(without_self(electorate->non_acceptors()), std::move(commit));
  }
  if (untold_.empty()) return;
  Commit commit;
  commit.by_id = std::exchange(untold_, {});
  const bool to_all = shared_.options.acceptances_to_learners;
  shared_.outbox.send(without_self(to_all ? electorate->members() : electorate->acceptors()),
                      std::move(commit));
}

// A slow link to one acceptor must not delay the copy for another.
static std::optional<Timestamp> last_move(const Flights::Stretch& flights, NodeId to) {
  std::optional<Timestamp> last;
  for (const Flight& flight : flights) {
    const auto move = std::ranges::find(flight.moves, to, &Move::to);
    if (move != flight.moves.end()) last = std::max(last, std::optional(move->at));
  }
  return last;
}

void Proposer::resend() {
  constexpr int kRunsMax = 16;
  // Do not repeat proposals that have only just left.
  const Timestamp overdue =
      Timestamp(shared_.now.microseconds() - (shared_.options.retransmit_after * 3 / 4).count());
  const Limits& limits = shared_.options.limits;
  const bool is_large = Peers::is_large(unchosen_bytes_ + kEntryOverhead * unchosen_);
  std::vector<NodeId> served;
  withheld_from_.clear();
  const auto is_due = [&](const Flight& each) {
    return !each.is_chosen && each.asked_at <= overdue;
  };
  Flight* flight = flights_.begin();
  for (int runs = 0; runs < kRunsMax; ++runs) {
    flight = std::find_if(flight, flights_.end(), is_due);
    if (flight == flights_.end()) break;
    Propose propose{coord(), flight->run.first, {}, {}, trust()};
    const ElectoratePtr electorate = flight->electorate;
    AcceptorSet everywhere = ~AcceptorSet{0};
    Timestamp sent_at;
    Flight* const joined = flight;
    std::vector<Entry> entries;
    // Joins neighbouring flights within the limits of a batch. The first one was sent before, so it
    // fits.
    for (std::size_t bytes = 0; flight != flights_.end() && is_due(*flight); ++flight) {
      const EntryRun& more = flight->run.entries;
      for (const Entry& entry : more) bytes += room_of(entry);
      const bool joins = flight->run.first == propose.first.plus(entries.size()) &&
                         flight->electorate == electorate && bytes <= limits.batch_bytes_max &&
                         entries.size() + more.size() <= limits.batch_entries_max;
      if (!joins && !entries.empty()) break;
      entries.insert(entries.end(), more.begin(), more.end());
      everywhere &= flight->accepted.all;
      if (flight->provenance.is_bound) propose.bound += static_cast<std::uint32_t>(more.size());
      sent_at = std::max(sent_at, flight->sent_at);
      // For large proposals, Peers records the time for each acceptor.
      if (!is_large) flight->asked_at = shared_.now;
    }
    propose.entries = std::move(entries);
    propose.listeners = listening_learners(*electorate);
    std::vector<NodeId> to = without_self(electorate->ids(electorate->all() & ~everywhere));
    std::erase_if(to, [&](NodeId acceptor) {
      const std::optional<Timestamp> moved_at = last_move({joined, flight}, acceptor);
      const Timestamp left_at = moved_at ? peers_.written_by(acceptor, *moved_at) : sent_at;
      const bool waits =
          (is_large || moved_at.has_value()) && !peers_.is_drained(acceptor, left_at);
      add_once(waits ? withheld_from_ : served, acceptor);
      return waits;
    });
    for (const NodeId acceptor : to) {
      for (Flight* each = joined; each != flight; ++each)
        each->repeated |= electorate->bit_of(acceptor);
    }
    shared_.outbox.send(std::move(to), std::move(propose));
  }
  wants_echoes_ = !withheld_from_.empty();
  if (!is_large) return;
  for (const NodeId acceptor : served) peers_.note_large_send(acceptor);
}

// An acceptor that promised a higher number to another node echoes, but would not accept.
void Proposer::on(NodeId from, Incarnation incarnation, const Echo& echo) {
  if (!leads()) return;
  if (unchosen_ > 0 && std::erase(withheld_from_, from) > 0) {
    const Timestamp soon = resent_at_.after(shared_.options.retransmit_after / 2);
    resend_at_ = std::min(resend_at_, std::max(soon, shared_.now));
  }
  const CoordNum& promised = echo.report.promised;
  if (promised > coord() && promised.proposer != shared_.options.id) {
    return heard_a_stray(from, incarnation);
  }
  count_echo(from, incarnation);
}

// The wait for a quorum begins when the oldest open proposal has left. Copies and later proposals
// do not prolong it: a leader whose acceptors receive but never answer must resign (H15).
void Proposer::on(const Transit& transit) {
  if (!leads()) return;
  if (transit.is_incoming) {
    if (transit.cargo == Cargo::kPromise && lacks_promises_) waiting_since_ = shared_.now;
    return;
  }
  if (transit.cargo != Cargo::kProposal) return;
  bool is_oldest = true;
  for (Flight& flight : flights_) {
    if (flight.is_chosen) continue;
    const AcceptorSet receiver = flight.electorate->bit_of(transit.node);
    const bool moves = receiver != 0 && flight.run.end() > transit.round;
    if (moves) {
      std::erase_if(flight.moves, [&](const Move& each) { return each.to == transit.node; });
      flight.moves.push_back({transit.node, shared_.now});
    }
    const bool is_copy = (flight.repeated & receiver) != 0;
    if (std::exchange(is_oldest, false) && moves && !is_copy) waiting_since_ = shared_.now;
  }
}

void Proposer::count_echo(NodeId from, Incarnation incarnation) {
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  if (electorate == nullptr) return;
  echoed_ |= electorate->bit_of(from, incarnation) |
             electorate->bit_of(shared_.options.id, shared_.options.incarnation);
  if (!electorate->is_phase2_quorum(echoed_ & electorate->all())) return;
  echoed_ = 0;
  quorum_at_ = shared_.now;
}

Timestamp Proposer::worked_at() const {
  const bool waits = unchosen_ > 0 || lacks_promises_;
  return waits ? std::min(quorum_at_, waiting_since_) : quorum_at_;
}

Duration Proposer::patience() const {
  return shared_.pace.patience(shared_.options.quorum_timeout);
}

Timestamp Proposer::resigns_at() const {
  return std::max(worked_at().after(patience()), excused_until_);
}

// A leader has a turn with each beat. If it had none, it has probably applied a slow entry, and the
// acceptors will now be silent for as long. So it waits that much longer, but not twice without an
// answer between (H15). Slowdown does this for nodes that rest.
void Proposer::excuse_stall() {
  const Duration stall = shared_.now.since(std::exchange(ticked_at_, shared_.now));
  if (stall <= shared_.beat() * 3 / 2 || shared_.options.rests) return;
  // After a longer one, the followers may have another leader.
  if (stall >= shared_.options.quorum_timeout || worked_at() <= excused_at_) return;
  excused_at_ = shared_.now;
  excused_until_ = shared_.now.after(stall).after(patience());
}

// Beats wait for no sync, so trust is at most one quorum_timeout, even on slow disks.
Duration Proposer::trust() const {
  const Timestamp end = std::max(resigns_at(), shared_.now);
  return std::min(end.since(shared_.now), shared_.options.quorum_timeout);
}

bool Proposer::tick() {
  if (!leads()) return true;
  excuse_stall();
  // The leader may be a quorum by itself.
  if (shared_.now >= quorum_at_.after(shared_.beat())) {
    count_echo(shared_.options.id, shared_.options.incarnation);
  }
  if (shared_.now >= tell_by_ || SYNOD_BUGGIFY("proposer.commits-at-once")) flush_commits();
  if (unchosen_ > 0 && shared_.now >= resend_at_) {
    SYNOD_MARK("proposer.resends");
    resent_at_ = shared_.now;
    resend();
    const int sooner = SYNOD_BUGGIFY("proposer.resends-early") ? 20 : 1;
    resend_at_ = shared_.now.after(
        shared_.backed_off(shared_.options.retransmit_after / sooner, ++resends_));
  }
  // No patience is shorter.
  if (shared_.now.since(worked_at()) < shared_.options.quorum_timeout) return true;
  // H15: a leader must resign if no quorum answers it, even if its followers still hear it.
  const bool silent = trust() == Duration::zero();
  if (!silent) return true;
  SYNOD_MARK("proposer.quorum-is-silent");
  return false;
}

Timestamp Proposer::deadline() const {
  constexpr Duration kExpireInterval = std::chrono::milliseconds(50);
  Timestamp deadline = Timestamp::max();
  if (!queue_.empty()) deadline = shared_.now.after(kExpireInterval);
  if (!leads()) return deadline;
  deadline = earliest_of(deadline, tell_by_, resend_at_, resigns_at());
  if (lacks_promises_) deadline = std::min(deadline, ask_promises_at_);
  return deadline;
}

}  // namespace synod::protocol
