// The rules of Multi-Paxos. Read this file first, and then acceptor, phase1 and phase2. Other nodes
// than the leader learn what is chosen by commit_by_id and listener. The rules are those of
// Lamport, "Paxos Made Simple", which the comments cite by its sections.
//
// THE TERMS. The nodes agree on a log. A *round* is one position in that log, like an index in
// Raft, and gets one *entry*. Entries are compared by their ids, which are unique. A *run* is a
// list of entries for consecutive rounds. A *vote* is a promise or an acceptance.
//
// The *electorate* of a round is the set of acceptors that vote on it, with the sizes of its two
// kinds of quorum. Every quorum of phase 1 shares an acceptor with every quorum of phase 2. The
// electorate of a round follows from the entries that were chosen some rounds earlier (section 3).
// So rounds may have different electorates, but no two nodes differ about the one of a round.
//
// THE ALGORITHM. A proposer picks a *ballot* that has never been used, and works in two phases:
//
//   1. It sends a Prepare (1a). An acceptor *promises* to refuse all lower ballots, and reports the
//      entries that it has accepted (1b). The proposer waits for the promises of a quorum.
//   2. It sends at most one entry for each round, in a Propose (2a). If any promise has reported an
//      entry for the round, it is the one with the highest ballot, and otherwise any entry. An
//      acceptor *accepts* it unless it has promised a higher ballot (2b).
//
// An entry is *chosen* once a quorum has accepted it at one ballot. A round is *settled* at a node
// that knows its chosen entry. That node may forget its votes for the round, and other nodes fetch
// the entry from it. Its later promises either do not count for that round, or report the chosen
// entry as if it had a ballot above the proposer's, so that it outranks every other report.
//
// WHY A CHOSEN ENTRY STAYS CHOSEN. Let B be the lowest ballot at which an entry is chosen in some
// round, and E that entry. Suppose that C is the lowest ballot above B that proposes another entry
// there. C's proposer has promises for that round from a quorum, so one of them is from an acceptor
// that accepts E at B. That acceptor has accepted first, because it would have refused B after its
// promise. So it has reported an entry at B or higher. All reported acceptances are below C,
// because their acceptors could still promise C, and C had not yet proposed in that round. Every
// proposal from B up to but excluding C has E, so the highest report has E, and C proposes E after
// all. Hence there is no such C: every proposal above B has E, and nothing else can be chosen.
//
// WHAT THE CALLERS MUST DO. These classes only decide: they send nothing, write nothing and know no
// time. The folders acceptor/ and proposer/ do that, and the argument relies on them for this:
//
//   - No vote leaves a node, or counts at that node, before its record is durable.
//   - No ballot is used twice, even across a crash. For that, a proposer promises its own ballot,
//     makes that promise durable before its Prepare leaves, and picks the next ballot above it.
//   - A proposer asks for promises, and proposes, only in rounds whose electorate it knows.
//   - A promise has the report for every round from the first one for which it claims to speak.
//   - An acceptor with a gap in its journal does not vote until it has filled that gap.
//
// JOURNALS THAT FORGET. The argument assumes that an acceptor keeps its votes, which are in its
// *journal*. Real disks fail, so each vote names an *incarnation*: a random number for a period in
// which the journal has lost nothing. An electorate names one incarnation of each acceptor, whose
// votes are *sure*. A node gets a new incarnation in two cases:
//
//   - It starts with an empty journal. Its votes then do not count at all.
//   - Its journal may have lost its last votes, as a damaged end or the operator's options tell it.
//     The new incarnation is then *related* to the old one, and its votes are *unsure*.
//
// Either lasts until an entry of the log gives later rounds an electorate with the new incarnation.
// A ballot contains the incarnation, so a proposer that has forgotten its ballots reuses none.
//
// The rules allow for one failure in a round: many of its acceptors may be unsure, but at most one
// has really forgotten votes or lost its journal. Electorate (shared/electorate.hpp) takes votes
// for a quorum only if they remain one when any single unsure vote is struck out.
//
// Now let one acceptor forget a vote that counts in one phase, and then vote in the other. No vote
// counts if it is from an earlier incarnation than the named one; Phase1::promises() and
// Phase2::count() say why. So the second vote is from a later incarnation, and is unsure. Its
// quorum stands without it, and shares another acceptor with the quorum of the first vote. That
// acceptor has forgotten nothing, so the argument holds. Electorate is also content if all
// acceptors have voted, because the other acceptors of the first quorum, if it has any, are then
// among them.
//
// *Assurances* are the caller's knowledge of two more cases in which unsure votes count in full. If
// all acceptors that have not voted have told it that their journals are empty, then the one
// failure is among those, and no voter has forgotten. And an operator can configure an unsure node
// to declare that it has forgotten nothing, at the operator's risk.
//
// So a chosen entry can be lost if two acceptors of its round forget or lose their journals, if one
// does and was a quorum by itself, or if a journal forgets and its node keeps the incarnation.
//
// HOW THIS IS CHECKED. SYNOD_CHECK stops the process in every build. tests/paxos runs these very
// classes through every order of messages and crashes, for a few acceptors, ballots and rounds.
// SYNOD_RECORDED lists a class's members for a debugging tool, and SYNOD_MARK lets the simulator
// count how often it gets to a line. Neither changes what the code does.
#pragma once

#include <synod/types.hpp>

namespace synod::protocol::paxos {

// Ballots are ordered by a counter, and then by the proposer and its incarnation, so two proposers
// never have the same one. Messages and the API call a ballot a coordination number, or `coord`,
// and they call the lead that a ballot gives a mandate.
using Ballot = CoordNum;

}  // namespace synod::protocol::paxos
