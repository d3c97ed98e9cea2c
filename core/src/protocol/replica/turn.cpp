// A turn of a replica. step() hands each input to the part that it concerns. Then settle() does all
// that follows from these inputs and from the time. It goes through one table, whose rows are the
// *steps* of the turn.
//
// Most turns have little to do, so a replica has three states that save work:
//
//   calm     It has a stable leader and no chores. Entries of the state, their votes and their
//            commits change neither, so its turns skip the chores (ADR 61).
//   still    It is calm, and since its last turn it has only had votes that choose nothing. It
//            skips settle() altogether, which saves a tenth of the work of a lone append.
//   resting  It has no work at all, and most of its timers stop (Tuning::rests, ADR 64).
//
// The table also decides when these states begin, and when the next turn is due. So a new timer is
// one row. Its action must check the time, and move the due time on: one that stays in the past
// causes turns without end. What recurs for ever is a kTimer, because a chore would never let the
// node become calm. It stops during a rest unless it has a `due_at_rest`.
//
// A part's own settle() does its share of a turn, whereas a *settled* round is one whose entry the
// node knows. docs/protocol.md explains the other terms, and has a page for each subject.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <tuple>
#include <utility>
#include <variant>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>
#include <synod/probe.hpp>

#include "base/earliest.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

constexpr Timestamp kNever = Timestamp::max();

// Which turns run a step. The step itself finds out whether it has anything to do.
enum class StepKind : std::uint8_t {
  kEveryTurn,
  // Only time gives it work. A calm node skips it until the earliest due time of all steps. Without
  // a due time of its own, it relies on the turns that the beats cause.
  kTimer,
  // Work on members, leaders or snapshots, which a calm node skips. While a chore has a due time,
  // the node neither becomes calm nor rests. Whatever starts a chore must end the calm, as all
  // inputs do that keeps_calm() does not name.
  kChore,
};

// A row of the table. Its functions ask the parts, so there is no flag that could be out of date.
template <class Node>
struct TurnStep {
  static Timestamp never(const Node& /*node*/) { return kNever; }
  static bool no(const Node& /*node*/) { return false; }

  StepKind kind;
  void (*run)(Node&);
  // When the step needs a turn, even if no input comes.
  Timestamp (*due)(const Node&) = never;
  // The same while the node rests.
  Timestamp (*due_at_rest)(const Node&) = never;
  // Whether it must not be skipped. A busy chore keeps the node from becoming calm, and any other
  // busy step keeps it from staying still. Neither keeps it awake.
  bool (*is_busy)(const Node&) = no;
  // Whether it keeps the node from resting.
  bool (*keeps_awake)(const Node&) = no;
};

}  // namespace

// --- The table.

struct Replica::Implementation::Turn {
  using Node = Implementation;
  using Step = TurnStep<Node>;
  using enum StepKind;

  static constexpr Step kSteps[] = {
      // 1. Time-outs come first, so that no later step acts on a lead, a lease or a read that has
      // run out.
      {.kind = kChore,
       .run = [](Node& n) { n.founding_.tick(); },
       .due = [](const Node& n) { return n.founding_.deadline(); }},
      // A leader that rests tells the members who has all rounds. That message carries the commits
      // that the next step would send by themselves.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.rest_.announce_rest_if_due(); },
       .due_at_rest = [](const Node& n) { return n.rest_.commits_due_at(); }},
      // Repeats and commits. This is no timer, because an append can make one of them due at once.
      {.kind = kEveryTurn,
       .run =
           [](Node& n) {
             if (n.proposer_.tick(n.may_be_due())) n.beats_.send_soon();
           },
       .due = [](const Node& n) { return n.proposer_.deadline(); }},
      {.kind = kTimer,
       .run = [](Node& n) { n.expire_granted_lease(); },
       .due = [](const Node& n) { return n.acceptor_.lessor().deadline(); },
       .due_at_rest = [](const Node& n) { return n.acceptor_.lessor().deadline(); }},
      {.kind = kTimer,
       .run =
           [](Node& n) {
             if (!n.reads_.empty()) n.reads_.tick(n.learner_.applied());
           },
       .due = [](const Node& n) { return n.reads_.empty() ? kNever : n.reads_.deadline(); }},

      // 2. Apply what is committed. An entry can change the members and the window, and all later
      // steps depend on these.
      {.kind = kEveryTurn, .run = [](Node& n) { n.follow_database(); }},
      // An operator skips an entry that no node can apply, once all members have pledged to.
      {.kind = kChore,
       .run = [](Node& n) { n.pursue_skip(); },
       .due = [](const Node& n) { return n.skip_command_.deadline(); }},
      {.kind = kChore,
       .run =
           [](Node& n) {
             if (!n.shared_.skips.pledges.empty()) n.pledges_.settle();
           },
       .due = [](const Node& n) { return n.pledges_.deadline(); }},
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.apply_ready(); },
       .is_busy =
           [](const Node& n) { return n.learner_.has_pending() || !n.shared_.skips.voids.empty(); },
       .keeps_awake = [](const Node& n) { return n.learner_.leap().has_value(); }},

      // 3. Wake up and leave the calm if need be, so that this very turn does the chores.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.wake_for_work(); },
       .due_at_rest = [](const Node& n) { return n.rest_.deadline(); },
       .keeps_awake = [](const Node& n) { return n.rest_.has_work(); }},
      // The trust in the leader can run out, which ends the calm.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.review_calm(); },
       .due = [](const Node& n) { return n.leadership_.deadline(); }},

      // 4. Find out who votes, and then who leads: only a voter may campaign.
      // A node is *unsure* while it may have forgotten votes, until the log admits it again.
      {.kind = kChore, .run = [](Node& n) { n.look_for_a_forgotten_start(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.update_participation(); },
       .due = [](const Node& n) { return n.growth_.deadline(); },
       .is_busy = [](const Node& n) { return !n.is_serving_voter(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.doubts_.settle(); },
       .is_busy =
           [](const Node& n) { return n.doubts_.knows_an_unsure_voter(*n.electorates_.newest()); }},
      {.kind = kChore,
       .run =
           [](Node& n) {
             if (n.participant_.seeks_admission()) n.readmission_.announce(n.sources_.all());
           },
       .due =
           [](const Node& n) {
             return n.participant_.seeks_admission() ? n.readmission_.announce_at() : kNever;
           }},
      {.kind = kChore, .run = [](Node& n) { n.follow_leader(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.pass_on_the_lead(); },
       .due = [](const Node& n) { return n.proposer_.succession().deadline(); },
       .is_busy = [](const Node& n) { return !n.proposer_.succession().is_idle(); }},

      // 5. Queue the protocol's own entries, so that they go with this turn's proposal.
      {.kind = kChore,
       .run = [](Node& n) { n.admit_others(); },
       .due = [](const Node& n) { return n.readmission_.deadline(); },
       .is_busy = [](const Node& n) { return !n.readmission_.is_idle(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.change_members(); },
       .due = [](const Node& n) { return n.reconfiguration_.deadline(); },
       .is_busy =
           [](const Node& n) {
             return n.reconfiguration_.is_wanted() ||
                    n.electorates_.last_change() > n.learner_.applied();
           }},
      // The clock of the state advances by entries of the leader.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.pass_time(); },
       .due = [](const Node& n) { return n.next_turn_of_time(); }},

      // 6. Phase 1. A node that is still sending a promise waits before it campaigns.
      {.kind = kChore,
       .run = [](Node& n) { n.campaign_if_due(); },
       .due =
           [](const Node& n) {
             return earliest_of(n.proposer_.chore_deadline(),
                                n.acceptor_.promise_sender().deadline());
           },
       .is_busy = [](const Node& n) { return n.proposer_.campaign_ballot() != Ballot(); }},

      // 7. Phase 2. Reads and repairs go first, because they can ask the leader to settle open
      // rounds.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.serve_reads(); },
       .due =
           [](const Node& n) { return n.reads_.waits_for_lease() ? n.lease_.deadline() : kNever; },
       .is_busy = [](const Node& n) { return !n.reads_.empty(); },
       .keeps_awake = [](const Node& n) { return !n.reads_.empty(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.repair_.settle(); },
       .is_busy = [](const Node& n) { return n.repair_.is_under_way(); }},
      {.kind = kChore, .run = [](Node& n) { n.resign_if_unfit(); }},
      // The leader asks for the versions of all members, in order to raise the format.
      {.kind = kTimer,
       .run = [](Node& n) { n.begin_survey_if_due(); },
       .due =
           [](const Node& n) { return n.wants_newer_format() ? n.survey_.unasked_at() : kNever; }},
      {.kind = kChore,
       .run = [](Node& n) { n.survey_versions(); },
       .due = [](const Node& n) { return n.survey_.deadline(); }},
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.propose(); },
       .is_busy = [](const Node& n) { return !n.proposer_.is_idle(); }},
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.settle_requests_.ask(n.leader()); },
       .due = [](const Node& n) { return n.settle_requests_.deadline(); },
       .keeps_awake = [](const Node& n) { return n.settle_requests_.is_open(); }},

      // 8. Catch up. A snapshot that is being installed makes a fetch pointless, so it comes first.
      {.kind = kChore,
       .run =
           [](Node& n) {
             if (!n.shared_.is_shut_down) n.snapshots_.settle();
           },
       .due = [](const Node& n) { return n.snapshots_.deadline(); },
       .is_busy = [](const Node& n) { return n.snapshots_.has_work(); },
       .keeps_awake = [](const Node& n) { return n.snapshots_.is_moving_one(); }},
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.fetch_what_is_missing(); },
       .due = [](const Node& n) { return n.next_fetch(); }},

      // 9. Tell the journal, the peers and the application how the node stands after all that.
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.mark_applied(); },
       .is_busy = [](const Node& n) { return n.learner_.marked() < n.learner_.applied(); }},
      {.kind = kEveryTurn, .run = [](Node& n) { n.proposer_.tell_origins(); }},
      // Proposing can have ended the lead, so ask again who leads.
      {.kind = kEveryTurn, .run = [](Node& n) { n.review_calm(); }},
      {.kind = kChore, .run = [](Node& n) { n.reconfiguration_.report(); }},
      {.kind = kChore, .run = [](Node& n) { n.follow_leader(); }},
      // A node that may rest starts with *summaries*, which are beats that wake no member.
      {.kind = kTimer,
       .run =
           [](Node& n) {
             if (n.rest_.is_starting()) n.rest_.go_on_starting(n.report());
           }},
      {.kind = kTimer,
       .run =
           [](Node& n) {
             if (n.rest_.owes_last_summary()) n.rest_.send_last_summary(n.report());
           },
       .due = [](const Node& n) { return n.rest_.last_summary_at(); },
       .due_at_rest = [](const Node& n) { return n.rest_.last_summary_at(); }},
      {.kind = kTimer,
       .run = [](Node& n) { n.beat(); },
       .due = [](const Node& n) { return n.next_beat(); }},
      {.kind = kTimer,
       .run =
           [](Node& n) {
             if (!n.rest_.is_resting()) n.greeter_.greet();
           },
       .due = [](const Node& n) { return n.greeter_.deadline(); }},
      {.kind = kTimer, .run = [](Node& n) { n.alarm_.settle(); }},
      {.kind = kChore,
       .run = [](Node& n) { n.removal_.settle(n.fetcher_.is_behind(n.learner_.applied())); },
       .due = [](const Node& n) { return n.removal_.deadline(); }},
      {.kind = kEveryTurn, .run = [](Node& n) { n.update_standing(); }},
      {.kind = kTimer,
       .run =
           [](Node& n) {
             n.losses_.watch(n.leader().is_known(), n.greeter_.asked_for_cluster_at());
           }},

      // 10. A checkpoint replaces the journal, so it follows every step that writes a record. Old
      // entries are dropped last, when nothing needs them any more.
      {.kind = kChore, .run = [](Node& n) { n.write_due_checkpoint(); }},
      {.kind = kEveryTurn,
       .run =
           [](Node& n) {
             if (n.shared_.is_on_disk) n.feeder_.feed(n.snapshots_.is_joining_journal());
           }},
      {.kind = kEveryTurn,
       .run = [](Node& n) { n.learner_.forget_old(n.snapshots_.needed_from()); }},
  };

  // Tries the steps in order, until `test` holds for one. Each step is a template argument, so that
  // the compiler sees its functions and the table costs nothing.
  static bool any(auto test) {
    return [&]<std::size_t... kRow>(std::index_sequence<kRow...>) {
      return (test.template operator()<kSteps[kRow]>() || ...);
    }(std::make_index_sequence<std::size(kSteps)>());
  }
};

// --- A turn.

void Replica::Implementation::step(Timestamp now, Input&& input) {
  SYNOD_CHECK(now >= shared_.now, "time went back");
  shared_.now = now;
  if (violations_.any()) return;
  if (!keeps_calm(input)) calm_.reset();
  if (shared_.options.rests) adapt_to_pause_and_load();
  const bool may_stay_still = is_still() && is_vote(input);
  std::visit([this](auto&& taken) { on(std::forward<decltype(taken)>(taken)); }, std::move(input));
  if (may_stay_still && !has_reason_to_settle()) return check_stillness();
  if (calm_.has_value()) calm_->is_still = false;
}

void Replica::Implementation::settle() {
  const bool has_stopped = Turn::any([this]<const auto & kStep> {
    const bool is_skipped = (kStep.kind == StepKind::kChore && calm_.has_value()) ||
                            (kStep.kind == StepKind::kTimer && !may_be_due());
    if (is_skipped) return false;
    kStep.run(*this);
    return violations_.any();  // The node has stopped for good, and must do nothing more.
  });
  if (has_stopped) return;
  calm_.has_value() ? check_calm() : calm_down();
  if (shared_.options.rests) review_rest();
  become_still();
}

Timestamp Replica::Implementation::deadline() const {
  if (violations_.any()) return kNever;
  // Never return a past time: this turn has handled everything that was due.
  constexpr Duration kBreath = std::chrono::microseconds(200);
  return std::max(is_still() ? calm_->deadline : earliest_due(), shared_.now.after(kBreath));
}

[[gnu::flatten]] Timestamp Replica::Implementation::earliest_due() const {
  const bool is_resting = rest_.is_resting();
  const bool is_calm = calm_.has_value();
  Timestamp earliest = kNever;
  Turn::any([&]<const auto & kStep> {
    if (kStep.kind == StepKind::kChore && is_calm) return false;
    earliest = earliest_of(earliest, is_resting ? kStep.due_at_rest(*this) : kStep.due(*this));
    return false;
  });
  return earliest;
}

// --- Calm.

// The inputs that carry entries of the state, their votes and their commits. An entry of another
// kind ends the calm when it is applied, and so does a lost or a new state.
bool Replica::Implementation::keeps_calm(const Input& input) const {
  if (const auto* const deliver = std::get_if<Deliver>(&input)) {
    const Message& message = deliver->message;
    return std::holds_alternative<Propose>(message) ||
           std::holds_alternative<Acceptance>(message) || std::holds_alternative<Commit>(message) ||
           (shared_.options.rests && std::holds_alternative<VoteReport>(message));
  }
  return std::holds_alternative<Append>(input) || std::holds_alternative<Written>(input) ||
         std::holds_alternative<Demand>(input);
}

bool Replica::Implementation::has_stable_leader() const {
  const bool would_campaign = proposer_.leads() ? proposer_.leading()->wants_renewal()
                                                : !proposer_.waiting().appends().empty();
  return !would_campaign && leadership_.stays_in_touch(proposer_.ballot());
}

bool Replica::Implementation::has_chores() const {
  return Turn::any([this]<const auto & kStep> {
    return kStep.kind == StepKind::kChore && (kStep.is_busy(*this) || kStep.due(*this) != kNever);
  });
}

void Replica::Implementation::calm_down() {
  if (has_stable_leader() && !has_chores()) calm_ = Calm{peers_.version(), electorates_.wishes()};
}

// Ends the calm for the few reasons that time, or an input that keeps the calm, can bring.
void Replica::Implementation::review_calm() {
  if (!calm_.has_value()) return;
  const bool is_same = calm_->peers == peers_.version() && calm_->wishes == electorates_.wishes();
  // An entry of the state can raise the version, which asks for a snapshot.
  if (!is_same || !has_stable_leader() || snapshots_.is_wanted()) calm_.reset();
}

// A simulation does the chores after all in a quarter of the calm turns. They must put out nothing,
// and change none of the parts in digest_of_roles().
void Replica::Implementation::check_calm() {
  if (probe_internal::current == nullptr) return;
  SYNOD_CHECK(!has_chores(), "a calm replica has no chores");
  if (mix(static_cast<std::uint64_t>(shared_.now.microseconds())) % 4 != 0) return;
  const std::uint64_t before = digest_of_roles();
  for (const auto& step : Turn::kSteps) {
    if (step.kind == StepKind::kChore) step.run(*this);
  }
  SYNOD_CHECK(digest_of_roles() == before, "the chores of a calm replica change nothing");
}

// --- Still.

// A state on disk is never still: it makes progress without an input, and when a write ends. Any
// vote may be the last that a node needs to rest, unless a round is still open.
void Replica::Implementation::become_still() {
  if (!calm_.has_value() || shared_.is_on_disk) return;
  calm_->is_still = !shared_.options.rests ||
                    (rest_.is_awake() && acceptor_.accepted_end() > learner_.applied().next());
  calm_->deadline = calm_->is_still ? earliest_due() : Timestamp();
}

// The node's own vote counts once it is written.
bool Replica::Implementation::is_vote(const Input& input) {
  const auto* const deliver = std::get_if<Deliver>(&input);
  return deliver != nullptr ? std::holds_alternative<Acceptance>(deliver->message)
                            : std::holds_alternative<Written>(input);
}

bool Replica::Implementation::has_reason_to_settle() {
  const bool is_any_busy = Turn::any([this]<const auto & kStep> {
    return kStep.kind != StepKind::kChore && kStep.is_busy(*this);
  });
  if (is_any_busy || may_be_due() || violations_.any()) return true;
  review_calm();
  return !calm_.has_value();
}

// A simulation sometimes settles after all.
void Replica::Implementation::check_stillness() {
  if (!SYNOD_BUGGIFY("replica.settles-although-still")) return;
  const auto progress = [this] {
    return std::tuple(learner_.applied(), learner_.marked(),
                      proposer_.leads() ? proposer_.leading()->proposals().rounds() : 0);
  };
  const auto before = progress();
  settle();
  SYNOD_CHECK(progress() == before, "a still replica has nothing to apply, mark or propose");
}

// --- Resting.

bool Replica::Implementation::has_work() const {
  return Turn::any([this]<const auto & kStep> {
    if (kStep.kind != StepKind::kChore) return kStep.keeps_awake(*this);
    return !calm_.has_value() && (kStep.keeps_awake(*this) || kStep.due(*this) != kNever);
  });
}

void Replica::Implementation::wake_for_work() {
  if (rest_.is_starting()) rest_.reclaim_lead();
  if (rest_.is_resting() && has_work()) rest_.wake_for_work();
}

void Replica::Implementation::review_rest() {
  if (rest_.is_resting()) {
    wake_for_work();
  } else if (!has_work()) {
    rest_.begin_rest();
  }
  timekeeper_.set_resting(rest_.is_resting());
  rest_.expect_turn(deadline());
}

}  // namespace synod::protocol
