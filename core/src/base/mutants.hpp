// Seeded bugs: each removes one guard, to show that the tests notice.
//
// Only a build with the CMake option SYNOD_MUTANTS contains them, and selects one at run time.
// Releases and installation refuse that option. In other builds SYNOD_MUTANT is the constant false.
// docs/testing.md explains how to run the mutants.
#pragma once

#include <cstddef>
#include <iterator>
#include <string_view>

namespace synod {

struct Mutant {
  std::string_view name;
  std::string_view guards;  // The hazard, invariant or regression that its guard stands for.
  std::string_view breaks;  // What goes wrong.
  // The simulator flags that expose the mutant, if the defaults do not.
  std::string_view options = {};
};

// Grouped by the part of the node that they affect.
inline constexpr Mutant kMutants[] = {
    // --- Durability.
    {"skip-sync-promise", "H11 RT-02", "a promise is written and not synced"},
    {"skip-sync-accept", "H11 RT-01", "an acceptance is written and not synced"},
    {"skip-sync-own-number", "H7 H11", "the promise of an own campaign is written and not synced"},
    {"answer-before-sync", "H11 RT-01", "votes leave before their records are durable"},
    {"repeat-answered-at-once", "H11", "a repeated vote overtakes the record that it repeats"},
    {"own-vote-before-sync", "H11a", "a node counts its own vote before its record is durable"},
    {"sync-failure-ignored", "H11 RT-05", "after a failed sync the node goes on"},
    {"no-rewrite-at-start", "H11b", "what a start reads is taken for durable"},
    {"torn-tail-in-the-middle", "H12 RT-06",
     "what follows a bad record is cut, also if it was synced", "--faults rot,crash --exactly"},
    {"copy-is-the-original", "H25", "a backup that was put back goes on voting"},
    {"checkpoint-without-promise", "H19", "a checkpoint leaves the promise out"},
    {"checkpoint-without-acceptances", "H19",
     "a checkpoint leaves acceptances above its round out"},
    {"removed-before-snapshot", "H19",
     "older segments go before the snapshot that replaces them is saved"},
    {"removed-before-checkpoint", "H19",
     "segments go before the checkpoint that replaces them is durable"},
    {"checkpoint-takes-acceptances-for-learned", "H18 H19",
     "a checkpoint leaves out a learned entry where another one was accepted"},
    {"replay-forgets-acceptances", "H7 H11", "a restart reads promises back, acceptances not"},
    {"replay-forgets-promise", "H7", "a restart reads acceptances back, promises not"},
    // --- Versions.
    {"new-entry-before-the-upgrade", "I23", "a node appends whatever its own program supports",
     "--faults upgrade --exactly"},
    {"old-program-goes-on", "I23", "a node applies a version that it does not support",
     "--faults upgrade,partition,delay --exactly"},
    {"snapshot-has-the-newest-version", "I23", "a snapshot names the version of its program",
     "--faults upgrade --exactly"},
    {"upgrade-ignores-silent-members", "I23", "an upgrade needs only the members that answer",
     "--faults upgrade,isolate-one,crash --exactly"},
    // --- Space.
    {"start-keeps-reserved-space", "I22", "each crash leaves a segment of full size"},
    {"saved-snapshot-frees-nothing", "I22", "old segments stay when their snapshot is saved"},
    {"start-forgets-the-length-of-the-log", "I22", "restarts put the next snapshot off"},
    // --- Founding and finding.
    {"anybody-leads", "H26", "a node obeys an id that is no member",
     "--faults strange-frames --exactly"},
    {"ejected-node-asks-no-stranger", "H29",
     "a stranded node without its state asks only the nodes that it knows"},
    {"asks-no-stranger", "H29", "a stranded node does not ask the members that it does not know"},
    {"fixed-members-ask-strangers", "H29", "a node asks a stranger although members never change",
     "--faults strange-frames,partition,isolate-one --exactly"},
    {"any-memory-is-reached", "H26",
     "what was said to an earlier memory proves the address of the next one",
     "--faults shared-address,wipe,crash,shrink,leave,pause,stragglers,slow-disk --exactly "
     "--entries 60"},
    {"founder-accepts-before-sync", "H21", "a founder accepts a map before that is recorded"},
    {"founder-forgets-its-vote", "H21", "a restart forgets what a founder voted for",
     "--faults crash,founder-wiped,pause --exactly"},
    // --- Replaced memories.
    {"admits-without-quorum", "H25",
     "a memory is replaced while no quorum without it lives, so the proposal waits for its victim"},
    {"admits-on-an-old-proof", "H25",
     "a memory that was alive long ago replaces the one that its node will start with"},
    {"old-wish-changes-members", "H2",
     "an entry for an earlier wish of the state changes the members"},
    {"readmission-replaces-any-memory", "H1",
     "an entry that admits a memory replaces also one that it does not name"},
    {"snapshot-forgets-a-new-memory", "H1",
     "a snapshot leaves out a memory that is admitted and does not count yet"},
    {"replaced-memory-stops-early", "H25",
     "a replaced memory stops voting for the rounds that still count it"},
    // --- The log's time.
    {"time-by-the-leader", "H27", "the leader's clock alone says how much time has passed",
     "--faults clock-rates,pause --exactly"},
    {"time-by-a-small-quorum", "H27", "fewer clocks than a majority say how much time has passed"},
    {"time-step-names-no-other", "H27", "a stretch of time that two leaders measured counts twice"},
    {"time-step-without-bound", "H27", "an outage ends all sessions"},
    {"silence-from-before-the-use", "H27", "a session ends up to one step before its time-out"},
    // --- The acceptor.
    {"accept-without-promise-check", "I5", "an acceptor accepts below its promise"},
    {"prepare-without-promise-check", "I5", "an acceptor promises below its promise"},
    {"number-without-proposer", "H3 RT-14",
     "two proposers' numbers with one counter rank as equal"},
    {"reuse-number-after-restart", "H7", "a restarted node's counters start from nothing"},
    {"speaks-for-applied-rounds", "H17",
     "a promise speaks for rounds whose acceptances were dropped"},
    {"promise-omits-committed", "H17",
     "a promise calls rounds free that a checkpoint keeps as committed",
     "--faults failing-state,snapshot-newer,slow-disk,isolate-leader,loss,delay --exactly "
     "--entries 400"},
    {"read-omits-committed", "H17",
     "an answer to a read calls rounds untouched that a checkpoint keeps as committed"},
    {"read-touches-nothing", "H23",
     "an acceptor tells readers that nothing above the applied round is open"},
    {"install-drops-accepts", "H4 RT-15",
     "an installed snapshot erases what was accepted above it"},
    {"install-lowers-promise", "H4 I20", "an installed snapshot erases the promise"},
    {"campaigns-unasked", "H15", "a node campaigns although a quorum trusts the leader"},
    {"failed-leader-goes-first", "H15", "nodes that cannot lead keep the others from campaigning"},
    {"resigned-leader-is-trusted", "H15", "followers wait for a leader that says that it resigned"},
    {"dead-leader-is-trusted", "H15", "followers wait for a leader whose connections have closed"},
    {"hands-over-to-the-dead", "H15", "a leader resigns for a successor that has just died"},
    {"late-hand-over-counts", "H15 H16", "an old hand-over unseats a later leader"},
    {"late-transfer-request-counts", "H15 H16", "an old request for a transfer unseats the leader"},
    {"transfer-unseats-every-leader", "H15",
     "a successor that cannot win costs leader after leader"},
    {"unheard-node-takes-no-detour", "H15", "a node talks to a leader that does not hear it"},
    {"open-rounds-do-not-age", "H15",
     "a leader whose proposals fail stays while its beats are echoed"},
    {"patience-is-not-measured", "H15", "a leader resigns although its quorum is only slow"},
    // --- Phase 1.
    {"phase1-ignores-accepted", "I3", "a candidate proposes what it likes over what was accepted"},
    {"phase1-ignores-highest", "I3", "of two accepted entries the one at the lower number binds"},
    {"empty-promise-beats-entry", "H5", "a promise without an entry unbinds what others reported"},
    {"page-is-the-whole-promise", "H17", "a promise counts before all its pages have arrived"},
    {"promise-covers-everything", "H17", "a promise counts below the round from which it speaks"},
    {"mandate-across-clusters", "H2 RT-13", "a mandate is used in a cluster that did not give it"},
    {"old-mandate-covers-the-next", "H2",
     "a new mandate counts in a cluster that only the last one had"},
    {"late-promise-settles-rounds", "H2 I3", "a leader forgets what binds it below a late promise"},
    {"mandate-starts-below-what-it-dropped", "I3",
     "a leader proposes anew where it forgot what binds it"},
    {"late-promise-not-honoured", "H2", "what the new cluster's promises report is not proposed"},
    {"quorum-minus-one-phase1", "I3", "one promise less than a quorum makes a mandate"},
    {"late-promise-leaves-holes", "H14",
     "a leader fills no hole below a round that a late promise reports"},
    {"hole-not-filled", "H14 RT-23", "a new leader leaves holes below what it learned of"},
    // --- Phase 2.
    {"quorum-minus-one", "I6", "one acceptance less than a quorum settles a round"},
    {"count-replies", "RT-31", "the same acceptance twice counts as two"},
    {"acceptance-of-another-number", "RT-11", "acceptances at other numbers count as well"},
    {"another-entry-on-resend", "H7 I4", "what is proposed again is another entry"},
    {"definite-failure", "H13 RT-20",
     "of what was proposed a leader that resigns says: did not happen"},
    {"deaf-leader-stays", "H15", "a leader that no quorum answers goes on"},
    {"deaf-node-campaigns", "H15", "a node that hears no quorum unseats the leader for its append"},
    {"stray-is-left-alone", "H15 I16",
     "an acceptor that promised more than its leader's number never votes again"},
    {"change-among-others", "H28",
     "an entry that says who votes is proposed behind other open rounds"},
    {"lost-leader-leaves-entries", "H28",
     "no other node leads after a lost leader unless a client appends"},
    {"voter-refuses-what-binds", "I16",
     "a voter can refuse what an earlier leader may have settled",
     "--faults stubborn-voter --exactly"},
    // --- Learning.
    {"commit-by-id-without-number", "H6 RT-22",
     "told to commit an id, a node commits whatever it holds"},
    {"apply-skips-hole", "RT-23 I7", "a round that is missing is passed over"},
    {"fetch-serves-accepted", "I6", "what is only accepted is served as if it were committed"},
    {"missed-commit-stays-missed", "H8",
     "a node ignores that others are further, and does not ask"},
    {"echo-ends-no-wait", "H8",
     "a node waits for a lost answer although another node would answer"},
    {"mark-passes-unlearned", "H18", "what was fetched is no record, and the mark passes it"},
    {"sender-keeps-no-entries", "RT-18", "the entries above a snapshot go while it is being sent"},
    {"origins-not-in-snapshot", "H13",
     "an installed snapshot leaves the table of origins as it was"},
    {"client-repeats-as-first", "H13 I15",
     "a client calls a repeat the first copy: did not happen"},
    {"repeat-not-filtered", "H13 I10", "an entry takes effect twice"},
    {"rows-without-keys", "H13",
     "an entry of a log that was rolled back counts for another origin"},
    {"released-appends-again", "H13 I10", "an entry takes effect that its origin had released"},
    {"unknown-origin-appends", "H13 I10", "an entry takes effect although its row is gone"},
    {"restart-keeps-its-row", "H13 I9", "a new process counts from 1 in the row of the last one"},
    {"install-hides-effects", "H13 I15", "a snapshot passes over an append: did not happen"},
    {"unknown-attempt-forgotten", "H13 I15",
     "the last attempt alone decides what is said of an append"},
    {"state-is-told-another-round", "H24", "the state is told another round than the entry's"},
    // --- Reads.
    {"leader-reads-at-once", "H9 RT-10", "a leader serves a read without asking"},
    {"read-before-apply", "H9 H23", "a read is served before what its answers name is applied"},
    {"read-at-the-old-cluster", "H23", "the next round's cluster answers for all rounds"},
    {"read-counts-old-answers", "H23", "an answer to an earlier question counts"},
    // --- Master leases.
    {"grant-lets-a-prepare-pass", "H10", "a lessor promises to another node"},
    {"grant-lets-a-proposal-pass", "H10", "a lessor accepts from another leader"},
    {"grant-at-any-promise", "H10", "a node grants a lease although it promised a higher number"},
    {"restart-forgets-the-grant", "H10", "a lessor promises to another node after a restart"},
    {"checkpoint-without-lease", "H10 H19", "a checkpoint leaves the longest grant out"},
    {"lease-counts-from-the-answer", "H10", "a leader trusts a late grant for its whole length"},
    {"old-release-ends-a-grant", "H10 H16", "the release of an earlier number ends a later grant"},
    {"lease-read-before-catching-up", "H9",
     "a new leader reads by its lease before it has applied what was reported"},
    {"lease-read-ignores-learners", "H10",
     "a leader reads by its lease what a learner has overtaken"},
    {"lease-is-renewed-for-ever", "H15",
     "no other node can take the lead from a leader that is read from"},
    // --- Membership and memory.
    {"admits-before-it-is-wanted", "H2",
     "a node is admitted before the state wants it, and may lose its memory before it is named"},
    {"members-never-change", "I16", "the leader never proposes the members that the state wants",
     "--faults join,grow,swap,shrink --exactly"},
    {"changes-to-silent-members", "H2",
     "members take part although too few of them run, and can choose nothing"},
    {"removed-memory-still-counts", "H2", "a removed member that is named again counts at once"},
    {"follows-any-cluster", "H2", "members take part that were never admitted, and cannot vote"},
    {"cluster-one-round-early", "H2 RT-12", "a new cluster binds in the round before its first"},
    {"quorum-from-own-options", "H22", "the policy comes from a node's options, not from the log"},
    {"removed-too-early", "H20", "a removed node is done before its successors know what it knew"},
    {"memory-not-checked", "H1 H16", "a vote counts whatever memory of the node it comes from"},
    {"empty-journal-votes", "H21", "a node without its memory votes"},
    {"strangers-are-heard", "H16", "what another cluster says is taken for the own one's",
     "--faults neighbour,strange-frames --exactly"},
    {"joins-any-cluster", "H21", "a node without a cluster joins the first one that answers"},
    {"believes-who-calls", "H21",
     "a node founds with nodes that call it, even if it does not reach them",
     "--faults shared-address --exactly"},
    {"founds-beside-a-cluster", "H26",
     "founders vote although a node told them of a cluster that exists"},
    {"listening-founder-votes", "H26", "a founder that still listens votes for a bid"},
    {"founder-bids-below-its-promise", "H21", "a founder that restarted begins to count anew"},
    {"majority-founds", "H21", "a majority of the founders decides the genesis map"},
    {"founder-ignores-what-was-accepted", "H21",
     "a founder proposes a genesis map of its own over one that was accepted"},
    {"admitted-inside-window", "H1", "a new memory counts from the next round on"},
    {"votes-before-caught-up", "H1", "a new memory votes before it holds what came before"},
    {"no-member-vouches", "I16", "a memory that only the leader does not hear is never let in"},
    // --- Unusual ways to use a cluster.
    {"turn-has-one-sender", "I6", "all messages of a turn count as the first one's sender's",
     "--faults crowded-turns --exactly --nodes 5"},
    {"time-by-own-options", "H27 I1", "a node's own time-out limits a step of the log's time",
     "--faults mixed-options --exactly"},
    {"reservation-starts-early", "I9", "an entry is placed before the rounds that it names",
     "--faults reservations --exactly"},
    {"reservation-never-ends", "I9", "an entry is placed after the rounds that it names",
     "--faults reservations --exactly"},
    {"phase1-is-a-majority", "H22 I13", "a majority elects although the policy asks for more",
     "--faults flexible-quorums --exactly"},
    {"learner-votes", "I6 I13", "a member that only learns counts in quorums",
     "--faults learner --exactly --cluster 4:3/3"},
    {"learner-needs-no-quorum", "I6", "a learner takes one acceptance for a choice",
     "--faults acceptances-to-learners --exactly"},
    {"learner-counts-any-number", "RT-11", "a learner adds up acceptances at different numbers",
     "--faults acceptances-to-learners,loss,delay --exactly"},
    {"ejected-node-waits", "I16", "a node that dropped its state asks for none",
     "--faults eject --exactly"},
    {"ejected-node-applies", "I11", "a node goes on with the empty state that an ejection left",
     "--faults eject --exactly"},
    {"beats-show-no-gap", "H8", "a follower ignores that the beats of its leader are ahead of it",
     "--faults none"},
};

// Activates the named mutant. Returns false if this build has no such mutant.
bool choose_mutant(std::string_view name);
// Whether this build contains the mutants.
[[nodiscard]] bool has_mutants();

namespace mutants_internal {

inline constexpr std::size_t kNone = std::size(kMutants);
#ifdef SYNOD_MUTANTS
extern constinit std::size_t chosen;
#endif

// Deliberately not constexpr: a call from place_of() is a compile error.
inline void this_mutant_is_not_in_the_list() {}

consteval std::size_t place_of(std::string_view name) {
  for (std::size_t i = 0; i < kNone; ++i) {
    if (kMutants[i].name == name) return i;
  }
  this_mutant_is_not_in_the_list();
  return kNone;
}

}  // namespace mutants_internal
}  // namespace synod

#ifdef SYNOD_MUTANTS
#define SYNOD_MUTANT(name) \
  (::synod::mutants_internal::chosen == ::synod::mutants_internal::place_of(name))
#else
#define SYNOD_MUTANT(name) \
  (::synod::mutants_internal::place_of(name) == ::synod::mutants_internal::kNone)
#endif
