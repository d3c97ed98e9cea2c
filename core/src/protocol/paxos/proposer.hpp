// Phase 2: places entries in rounds under a mandate, counts acceptances, and sends commits.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/append.hpp>
#include <synod/message.hpp>
#include <synod/replica.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/paxos/flights.hpp"
#include "protocol/paxos/mandate.hpp"
#include "protocol/proposer/append_queue.hpp"
#include "protocol/shared/allowance.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Invariants: one entry per round and number, ever (I4); a round that phase 1 bound is proposed
// with that entry; a round is proposed only if the acceptors that promised are a phase-1 quorum of
// that round's electorate (I13).
class Proposer {
 public:
  Proposer(Shared& shared, const Electorates& electorates, const Learner& learner, Peers& peers)
      : shared_(shared), electorates_(electorates), learner_(learner), peers_(peers) {}

  // --- Appends that wait for a round. Returns false, and leaves `run` as it is, unless the queue
  // has room for all of it. Requires: a run with several entries has only entries of the state.
  [[nodiscard]] bool try_to_enqueue(QueuedRun& run);
  // An entry of the protocol itself, which no load of clients may hold up.
  void enqueue_first(Append append);
  // The same for a new entry that no caller waits for. If the entry is lost, its sender retries.
  void enqueue_built_in(EntryKind kind, Payload payload);
  [[nodiscard]] bool wants_mandate() const { return !queue_.empty(); }
  [[nodiscard]] std::size_t queued() const { return queue_.size(); }
  // Whether an entry of this kind waits, or is proposed and not applied yet.
  [[nodiscard]] bool is_under_way(EntryKind kind) const;
  // Of the entries that are queued, or proposed and not chosen yet.
  [[nodiscard]] std::uint64_t held_bytes() const { return queue_.bytes() + unchosen_bytes_; }
  // Fails all queued appends.
  void fail_queue(const AppendError& error);
  // Fails the queued appends whose deadline has passed.
  void expire_queue();

  // --- The mandate.
  [[nodiscard]] bool leads() const { return mandate_.has_value(); }
  [[nodiscard]] CoordNum coord() const { return leads() ? mandate_->coord() : CoordNum{}; }
  [[nodiscard]] RoundNum leads_from() const { return leads() ? mandate_->first() : RoundNum(0); }
  // Requires: leads().
  [[nodiscard]] const Mandate& mandate() const { return *mandate_; }
  void assume(Mandate mandate);
  // Ends the mandate and fails the queued appends. Proposed entries may still be chosen.
  void resign(const CoordNum& to, const AppendError& error);
  // A late promise, or one that was asked for because the electorate changed. False: a
  // contradiction.
  [[nodiscard]] bool on(NodeId from, Incarnation incarnation, const Promise& promise);
  // The first page that is missing of a promise that a new electorate needs.
  [[nodiscard]] std::optional<std::uint32_t> missing_page_of(NodeId id) const {
    return leads() && lacks_promises_ ? mandate_->missing_page_of(id) : std::nullopt;
  }
  // An acceptor that promised a higher number refuses this leader's proposals. The leader wins it
  // back by campaigning above that promise, if a quorum still answers after the rival has had time
  // to win. True until assume(), resign() or postpone_renewal(); the leader proposes nothing new
  // meanwhile.
  [[nodiscard]] bool wants_renewal() const {
    return leads() && stray_at_ >= renew_from_ && quorum_at_ >= renew_from_;
  }
  // Whether a renewal is due and all proposals are chosen, so that the new number repeats none.
  [[nodiscard]] bool may_renew() const { return wants_renewal() && unchosen_ == 0; }
  // Continues at the number of `mandate`, and keeps the queued appends.
  void renew(Mandate mandate);
  // The next conflict starts the wait for a renewal again.
  void postpone_renewal() { renew_from_ = Timestamp::max(); }
  // Settles every round up to `round`, with no-ops if no entries wait.
  void settle_up_to(RoundNum round) { settle_to_ = std::max(settle_to_, round); }

  // --- Proposing.
  struct Batch {
    RoundNum first;
    EntryRun entries;
    ElectoratePtr electorate;
    std::uint32_t bound = 0;  // This and `listeners` are as in Propose.
    std::vector<NodeId> listeners = {};
  };
  // The bytes a second that the leader takes from its queue at most; 0: no limit.
  [[nodiscard]] std::uint64_t rate_max() const { return allowance_.rate(); }
  void set_rate_max(std::uint64_t rate) {
    if (rate != allowance_.rate()) allowance_ = Allowance(rate);
  }
  // Whether the next round needs neither an entry nor more promises.
  [[nodiscard]] bool is_idle() const;
  // The next run of rounds to propose, within the window up to `window_end`; empty if there is
  // nothing to propose, or promises are missing. The caller lets the own acceptor vote first, then
  // calls send().
  [[nodiscard]] std::optional<Batch> next_batch(RoundNum window_end);
  // If the only open round was appended for another node, that node becomes a listener of `batch`.
  void let_origin_listen(Batch& batch);
  // This node's voter has refused entries of `batch`. Their appends fail, and no-ops replace them.
  void replace_refused(Batch& batch, const std::vector<Rejection>& rejections);
  // The proposal also carries the pending commits.
  void send(Batch batch);

  // --- Counting.
  // Returns the runs that this acceptance makes chosen. They are valid until the next one.
  [[nodiscard]] const std::vector<PlacedRun>& on(NodeId from, Incarnation incarnation,
                                                 const Acceptance& acceptance);
  // Both return true if a round can no longer get a quorum: the leader must then resign.
  [[nodiscard]] bool on(NodeId from, Incarnation incarnation, const Rejection& rejection);
  [[nodiscard]] bool on(NodeId from, Incarnation incarnation, const Conflict& conflict);
  // The rounds are settled, here or elsewhere. Fails the appends that lost their round.
  void settled(const PlacedRun& run);
  void forget_applied();
  // Gives back the memory that earlier batches needed.
  void trim() {
    gathered_.shrink_to_fit();
    provenances_.shrink_to_fit();
  }

  // --- Sending commits. tell_origins() serves the nodes that delegated the entries.
  void tell_origins() {
    if (!told_at_once_.empty()) send_to_origins();
  }
  void flush_commits();
  // Repeats unanswered proposals. Returns false if no quorum has answered for too long.
  [[nodiscard]] bool tick();
  // True once after tick() has held a copy back (Peers::is_drained): the node should send a beat.
  [[nodiscard]] bool take_wish_for_echoes() { return std::exchange(wants_echoes_, false); }
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] std::size_t in_flight() const { return flights_.rounds(); }
  void on(NodeId from, Incarnation incarnation, const Echo& echo);
  void on(const Transit& transit);
  // How long followers may trust this leader: no longer than until it would resign.
  [[nodiscard]] Duration trust() const;
  // During a rest and at its end, the wait for a quorum begins anew.
  void presume_quorum() {
    quorum_at_ = presumed_at_ = shared_.now;
    echoed_ = 0;
  }
  // Whether nothing is queued, open or untold.
  [[nodiscard]] bool has_finished() const {
    if (!queue_.empty()) return false;
    return !leads() ||
           (unchosen_ == 0 && tell_by_ == Timestamp::max() && !lacks_promises_ && !wants_renewal());
  }
  [[nodiscard]] bool is_presumed() const { return leads() && quorum_at_ == presumed_at_; }
  // A listener may apply a round below this one before the leader knows that it is chosen.
  [[nodiscard]] RoundNum listened_end() const { return leads() ? listened_end_ : RoundNum(0); }
  // When `round` was first proposed under this mandate; now if it was not.
  [[nodiscard]] Timestamp sent_at(RoundNum round) const {
    const Flight* const flight = flights_.from(round);
    return flight == nullptr || flight->run.first > round ? shared_.now : flight->sent_at;
  }

 private:
  // The batch that is being made.
  struct Gathering {
    RoundNum end;  // Its rounds lie below this one.
    std::size_t entries_max = 0;
    std::size_t bytes = 0;  // So far.
  };
  // Consecutive rounds of that batch.
  struct Stretch {
    Provenance provenance;
    std::size_t rounds = 0;
  };

  void heard_a_stray(NodeId from, Incarnation incarnation);
  [[nodiscard]] bool covers(const ElectoratePtr& electorate, RoundNum round);
  [[nodiscard]] AppendQueue::Iterator next_append(RoundNum round);
  // Whether the round must be settled, even if no append waits.
  [[nodiscard]] bool is_expected(RoundNum round) const;
  [[nodiscard]] std::optional<Batch> gather(RoundNum window_end, std::size_t entries_max);
  // Whether the batch may take an entry for round next_.
  [[nodiscard]] bool has_room(const Gathering& batch) const;
  // Gathers entries for the open rounds, as far as they have that electorate.
  void fill(Gathering batch, const ElectoratePtr& electorate, RoundNum window_end);
  [[nodiscard]] bool must_fill(RoundNum round, RoundNum window_end) const;
  // Whether the next entry changes who votes while earlier rounds are open. Such an entry waits.
  // Then, if only its leader holds it and stops, the next leader's first entry replaces it. Behind
  // open rounds it could be chosen much later, when the nodes that it admits are gone (H28).
  [[nodiscard]] bool waits_for_open_rounds() const;
  // Adds entries of one provenance from round next_ on. Returns nothing if there is none yet.
  [[nodiscard]] std::optional<Provenance> add_entries(Gathering& batch, RoundNum window_end);
  void add_appends(Gathering& batch, AppendQueue::Iterator run);
  // So many entries, with so many bytes of payload, have been added to gathered_.
  void note_gathered(Gathering& batch, std::size_t count, std::uint64_t payload);
  void launch(Batch& batch);
  void close(Flight& flight);
  void choose(Flight& flight);
  void fail_if_replaced(const Flight& flight, const PlacedRun& settled);
  void tell(const Flight& flight);
  void send_to_origins();
  void resend();
  // Whether such an entry waits, or is in flight in another round than `except`.
  template <class Predicate>
  [[nodiscard]] bool holds(Predicate matches, RoundNum except = {}) const;
  // Leaves the run empty.
  void fail(AppendQueue::Iterator run, const AppendError& error);
  // How long a quorum may be silent.
  [[nodiscard]] Duration patience() const;
  // When a quorum last answered and, if proposals are open, when they last made progress.
  [[nodiscard]] Timestamp worked_at() const;
  // When the leader gives up, unless a quorum answers.
  [[nodiscard]] Timestamp resigns_at() const;
  void excuse_stall();
  void count_echo(NodeId from, Incarnation incarnation);
  [[nodiscard]] std::vector<NodeId> listening_learners(const Electorate& electorate) const;
  [[nodiscard]] std::vector<NodeId> without_self(std::vector<NodeId> ids) const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  Peers& peers_;

  AppendQueue queue_;
  Allowance allowance_{0};
  std::optional<Mandate> mandate_;
  ElectoratePtr covered_;        // The last electorate that the promises alone are enough for.
  bool lacks_promises_ = false;  // The next round's electorate has not promised enough.
  Timestamp ask_promises_at_;    // When to ask for them again.
  RoundNum next_ = RoundNum(1);  // The lowest round that was not proposed under this mandate.
  RoundNum settle_to_;
  RoundNum listened_end_;
  Flights flights_;
  GatheredEntries gathered_;          // For the batch that is being made.
  std::vector<Stretch> provenances_;  // Of its rounds, in order.
  std::vector<PlacedRun> chosen_;     // By the last acceptance.
  std::size_t unchosen_ = 0;
  std::uint64_t unchosen_bytes_ = 0;

  // Commits that the leader has not sent yet.
  std::vector<CommitRun> untold_;
  std::vector<PlacedEntry> untold_whole_;  // For members that do not accept.
  std::uint64_t untold_bytes_ = 0;         // Of untold_whole_.
  ElectoratePtr untold_to_;
  std::vector<NodeId> told_at_once_;
  Timestamp tell_by_ = Timestamp::max();

  Timestamp quorum_at_;  // When a quorum last answered; from the mandate on.
  Timestamp presumed_at_ = Timestamp::max();
  AcceptorSet echoed_ = 0;   // Since a quorum last echoed.
  Timestamp waiting_since_;  // For the first round in flight, or the last choice.
  Timestamp ticked_at_;
  Timestamp excused_at_;     // The end of the last stall that prolonged the wait for a quorum.
  Timestamp excused_until_;  // The end of that wait.
  Timestamp resend_at_ = Timestamp::max();
  Timestamp resent_at_;
  std::vector<NodeId> withheld_from_;  // Acceptors that resend() skipped, until they echo.
  bool wants_echoes_ = false;
  std::uint32_t resends_ = 0;

  Timestamp stray_at_;                       // The last conflict of an acceptor that promised more.
  Timestamp renew_from_ = Timestamp::max();  // When the first stray's candidate has had its time.
  std::uint32_t renewals_ = 0;               // In a row.

  SYNOD_RECORDED(queue_, allowance_, mandate_, covered_, lacks_promises_, ask_promises_at_, next_,
                 settle_to_, listened_end_, flights_, provenances_, unchosen_, unchosen_bytes_,
                 untold_, untold_whole_, untold_bytes_, untold_to_, told_at_once_, tell_by_,
                 quorum_at_, echoed_, waiting_since_, resend_at_, resent_at_, withheld_from_,
                 wants_echoes_, resends_, stray_at_, renew_from_, renewals_, gathered_, chosen_,
                 presumed_at_, ticked_at_, excused_at_, excused_until_);
};

}  // namespace synod::protocol
