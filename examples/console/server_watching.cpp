// A replica sends no messages to itself. Its events and records show what it does as its own
// acceptor, and the trace tells these steps like those of the other servers.
#include <variant>

#include "errors.hpp"
#include "server.hpp"

namespace console {

const synod::PlacedEntry* Server::accepted() const {
  if (accepted_.empty()) return nullptr;
  const synod::PlacedEntry& last = accepted_.rbegin()->second;
  return Decree::of(last.entry).instance == stage_.instance ? &last : nullptr;
}

void Server::remember(const synod::Record& record) {
  const auto* const accepted = get_if<synod::AcceptedRecord>(&record);
  if (accepted == nullptr) return;
  for (const auto& placed : entries_of(accepted->run)) accepted_[placed.round] = placed;
}

void Server::on(const synod::Event& event) {
  if (const auto* const vote = get_if<synod::VoteReceived>(&event)) on(*vote);
  if (holds_alternative<synod::AppendFailed>(event)) must_step_down_ = true;
  if (const auto* const violation = get_if<synod::Violation>(&event)) {
    throw CannotRun("server " + name_of(id()) + " has stopped: " + violation->text);
  }
  const auto* const directive = get_if<synod::Directive>(&event);
  if (directive == nullptr || directive->leader != id()) return;
  if (directive->kind != synod::DirectiveKind::kCommit) return;
  const std::string value = stage_.trace.wording().of_value(accepted_.at(directive->round).entry);
  stage_.trace.chosen(value, {acceptors_.begin(), acceptors_.end()});
}

void Server::on(const synod::VoteReceived& vote) {
  if (vote.acceptance && vote.coord == proposed_at_) acceptors_.insert(vote.voter);
  if (vote.voter != id()) return;
  if (vote.acceptance) {
    return stage_.trace.handles(id(), synod::protocol::Acceptance{vote.coord, vote.round, 1, {}},
                                id());
  }
  synod::protocol::Promise promise;
  promise.vote = news();
  if (accepted_.contains(vote.round)) promise.accepted = {accepted_.at(vote.round)};
  stage_.trace.handles(id(), promise, id());
}

void Server::on_durable(const synod::Record& record) {
  remember(record);
  const auto* const promise = get_if<synod::PromiseRecord>(&record);
  if (promise != nullptr && promise->coord.proposer == id()) {
    stage_.trace.handles(id(), synod::protocol::Prepare{{}, promise->coord}, id());
  }
  const auto* const accepted = get_if<synod::AcceptedRecord>(&record);
  if (accepted != nullptr && accepted->run.coord.proposer == id()) {
    for (const auto& placed : entries_of(accepted->run)) on_proposed(placed);
  }
  stage_.trace.draw(id(), record);
}

void Server::on_proposed(const synod::PlacedEntry& placed) {
  proposed_at_ = placed.coord;
  acceptors_.clear();
  if (placed.entry.payload != own_entry_.payload) {
    stage_.trace.says(Happening::kNote, id(),
                      "Server " + name_of(id()) + " adopts " +
                          stage_.trace.wording().of_value(placed.entry) +
                          ": a promise reported it, so it may be chosen.");
  }
  synod::protocol::Propose propose;
  propose.coord = placed.coord;
  propose.entries = {placed.entry};
  stage_.trace.handles(id(), propose, id());
}

}  // namespace console
