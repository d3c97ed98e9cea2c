#include "words.hpp"

#include <variant>
#include <vector>

namespace synod::paxos_search {
namespace {

std::string node_name(char name, std::size_t life) {
  return life == 0 ? words(name) : words(name, " (incarnation ", life + 1, ")");
}

std::string node_name(NodeId id, Incarnation incarnation) {
  return node_name(static_cast<char>(id.value()), life_of(incarnation));
}

std::string rounds_of(RoundNum first, RoundNum end) {
  if (end == first.next()) return words("round ", first.value());
  return words("rounds ", first.value(), " to ", end.previous().value());
}

std::string listed(const std::vector<PlacedEntry>& entries) {
  std::string text;
  for (const PlacedEntry& each : entries) {
    text += words(text.empty() ? "" : " and ", entry_name(number_of(each.entry)), " in round ",
                  each.round.value(), " at ", told(each.coord));
  }
  return text.empty() ? "no entry" : text;
}

std::string memory_of(const paxos::Acceptor& acceptor) {
  std::vector<PlacedEntry> held;
  const protocol::RunTable& table = acceptor.accepted();
  table.visit_from(table.first(), [&](RoundNum round, const Entry& /*entry*/) {
    held.push_back(table.find(round)->placed(round));
  });
  const bool has_promised = acceptor.promised() != Ballot();
  return words("It now has ", has_promised ? "the promise " : "no promise",
               has_promised ? told(acceptor.promised()) : "", ", and holds ", listed(held), ".");
}

const char* fate_of(bool crashes) { return crashes ? ", and crashes before the record" : ""; }

// Completes a sentence whose subject is the node or the proposer.
struct Predicate {
  std::string operator()(const Node::OnPrepare& prepare) const {
    return words("answers the Prepare of ", told(prepare.ballot), " for the rounds from ",
                 prepare.round.value(), fate_of(prepare.crashes));
  }
  std::string operator()(const Node::OnPropose& propose) const {
    return words("accepts ", listed(entries_of(propose.run)), fate_of(propose.crashes));
  }
  std::string operator()(const Node::Settle& settle) const {
    return words("settles ", rounds_of(round_at(0), settle.end));
  }
  std::string operator()(Node::Restart /*restart*/) const { return "crashes and restarts"; }
  std::string operator()(Node::Checkpoint /*checkpoint*/) const { return "writes a checkpoint"; }
  std::string operator()(Node::LoseRecords /*loss*/) const {
    return "restarts from a journal that may have lost records";
  }

  std::string operator()(const Proposer::OnPromise& promise) const {
    const Promise& page = promise.page;
    return words("reads ", page.pages > 1 ? words("page ", page.page + 1, " of ") : "",
                 "the promise of ", node_name(promise.from, promise.incarnation),
                 ", which speaks from round ", page.speaks_from.value(), " and reports ",
                 listed(page.accepted));
  }
  std::string operator()(Proposer::Win /*win*/) const { return "wins phase 1"; }
  std::string operator()(const Proposer::ProposeBelow& propose) const {
    return words("proposes up to round ", propose.end.previous().value());
  }

  std::string operator()(const Counter::Note& note) const {
    return words("proposes ", listed(entries_of(note.run)));
  }
  std::string operator()(const Counter::OnAcceptance& vote) const {
    const Acceptance& acceptance = vote.acceptance;
    return words("reads that ", node_name(vote.from, vote.incarnation), " has accepted ",
                 rounds_of(acceptance.first, acceptance.first.plus(acceptance.count)), " at ",
                 told(acceptance.coord));
  }
  std::string operator()(const Counter::Settle& settle) const {
    return words("settles round ", settle.round.value());
  }
  std::string operator()(Counter::Forget /*forget*/) const { return "forgets a closed proposal"; }

  std::string operator()(const Audience::OnPropose& propose) const {
    return words("reads the proposal of ", listed(entries_of(propose.run)));
  }
  std::string operator()(const Audience::Apply& apply) const {
    return words("applies round ", apply.round.value());
  }
};

template <class Process>
std::string lines_of(const Steps<Process>& steps, const Trail& trail) {
  std::string text;
  for (const Id input : trail) {
    text += words("\n       It ", std::visit(Predicate(), steps.input(input)), ".");
  }
  return text;
}

}  // namespace

std::string entry_name(EntryNumber entry) {
  return words(static_cast<char>('x' + owner_of(entry)), (entry - 1U) / kBallotsMax + 1);
}

std::string told(const Ballot& ballot) {
  return words(ballot.counter, ".", static_cast<char>(ballot.proposer.value()));
}

std::string told(const Setup& setup, const Choice& choice) {
  return words("A quorum has chosen ", entry_name(choice.entry), " in round ", choice.round + 1,
               " at ", told(setup.ballots[choice.ballot]));
}

std::string told(Sight sight) {
  switch (sight) {
    case Sight::kEveryRoundChosen:
      return "every round is chosen";
    case Sight::kEntryProposedAgain:
      return "a ballot chooses the entry of a lower one";
    case Sight::kHoleBelowChoice:
      return "round 2 is chosen before round 1";
    case Sight::kChoicesOfTwoBallots:
      return "the rounds get the entries of different ballots";
    case Sight::kRunSplits:
      return "an acceptance splits a proposal";
    case Sight::kPartialPromise:
      return "a proposer has a part of a promise";
    case Sight::kLatePromiseBinds:
      return "a promise binds a round after the win";
    case Sight::kLeadStartsHigher:
      return "a leader starts above a settled round";
    case Sight::kUnsureVoteInQuorum:
      return "a quorum has an unsure vote";
    case Sight::kRoundFoundFree:
      return "a leader finds a round free";
  }
  return {};
}

std::string told(const Entries& entries, std::size_t first) {
  std::string text;
  for (std::size_t round = first; round < entries.size(); ++round) {
    if (entries[round] == 0) continue;
    text += words(text.empty() ? "" : " and ", entry_name(entries[round]), " in round ", round + 1);
  }
  return text;
}

std::string told(const Steps<Node>& steps, std::size_t acceptor, const Steps<Node>::Step& step) {
  const std::size_t life = steps.rebuild(step.from).life();
  const std::string sentence = words(node_name(name_of(acceptor), life), " ",
                                     std::visit(Predicate(), steps.input(step.input)), ".");
  if (!step.complaint.empty()) return words(sentence, " That fails: ", step.complaint);
  return words(sentence, " ", memory_of(steps.rebuild(step.to).acceptor()));
}

std::string told(const Steps<Proposer>& steps, const Trail& trail) {
  return lines_of(steps, trail);
}
std::string told(const Steps<Counter>& steps, const Trail& trail) { return lines_of(steps, trail); }
std::string told(const Steps<Audience>& steps, const Trail& trail) {
  return lines_of(steps, trail);
}

}  // namespace synod::paxos_search
