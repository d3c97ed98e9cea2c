// The rules of Multi-Paxos. Read this file first, and then acceptor, phase1 and phase2. The rules
// are those of Lamport, "Paxos Made Simple", which the comments cite by its sections.
//
// The nodes agree on a log. A *round* is one position in that log, and gets one *entry*. Entries
// are compared by their ids, which are unique. A *run* is a list of entries for consecutive rounds.
// The *electorate* of a round is the set of acceptors that vote on it, with the sizes of its two
// kinds of quorum. Every quorum of phase 1 shares an acceptor with every quorum of phase 2. Rounds
// may have different electorates, but all nodes agree on the electorate of each round.
//
// A proposer picks a *ballot* that has never been used, and works in two phases:
//
//   1. It sends a Prepare. An acceptor *promises* to refuse all lower ballots, and reports the
//      entries that it has accepted. The proposer waits for the promises of a quorum.
//   2. It sends a Propose for each round. If any promise has reported an entry for the round, it
//      proposes the one with the highest ballot, and otherwise any entry. An acceptor *accepts* it
//      unless it has promised a higher ballot. The entry is *chosen* once a quorum has accepted it.
//
// Why a chosen entry stays chosen: let a quorum accept entry E for some round at ballot B, and take
// the lowest ballot above B at which another entry is proposed for that round. Its proposer has the
// promises of a quorum, so one of them is from an acceptor that accepts E at B. That acceptor has
// accepted first, because it would have refused B after its promise. So it has reported an entry at
// B or higher. All proposals from B up to this ballot have E, so the highest report has E, and the
// proposer proposes E after all. Hence every proposal above B has E, and nothing else can be
// chosen.
//
// A round is *settled* at a node that knows its chosen entry. That node needs the round's votes no
// longer, and other nodes fetch the entry from it.
//
// These classes only decide. They send nothing, write nothing and know no time. The folders
// acceptor/ and proposer/ do that, and the argument above needs three things from them:
//
//   - No vote leaves a node, or counts at that node, before its record is durable.
//   - No ballot is used twice, even across a crash. For that, a proposer promises its own ballot,
//     makes that promise durable before its Prepare leaves, and picks the next ballot above it.
//   - A round is proposed only if Phase1::covers() holds for it.
//
// tests/paxos searches every order of messages and crashes over these very classes.
#pragma once

#include <synod/types.hpp>

namespace synod::protocol::paxos {

// Ballots are ordered by a counter, and then by the proposer and its incarnation, so two proposers
// never have the same one. Messages and the API call a ballot a coordination number, or `coord`.
//
// An *incarnation* names a node's journal, the file that holds its votes. A node gets a new one
// whenever that journal is new, or may have lost votes. An electorate names one incarnation of each
// acceptor. The vote of an unrelated journal does not count at all. The vote of another incarnation
// of the same journal is *unsure*: Electorate counts it only if the quorum could do without any one
// unsure vote, or if all acceptors have voted. So a cluster survives one journal that forgets.
using Ballot = CoordNum;

}  // namespace synod::protocol::paxos
