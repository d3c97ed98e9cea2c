// Checks what nodes tell each other and their clients.
#include <synod/simulation/checker.hpp>

#include <algorithm>

#include "protocol/values/text.hpp"

namespace synod::simulation {

// --- What nodes tell each other ------------------------------------------------------------------

void Checker::on_vote(NodeId node, Incarnation incarnation, const Message& message) {
  const std::string who = "node " + to_string(node) + " said that it ";
  if (const auto* promise = std::get_if<protocol::Promise>(&message)) {
    if (nodes_[node].promised[incarnation] < promise->coord) {
      violation("I5", who + "promised " + to_string(promise->coord) + " before that was durable");
    }
  } else if (const auto* acceptance = std::get_if<protocol::Acceptance>(&message)) {
    const RoundNum end = acceptance->first.plus(acceptance->count);
    for (RoundNum round = acceptance->first; round < end; round = round.next()) {
      if (holds(node, incarnation, round, acceptance->coord)) continue;
      violation("I6", who + "accepted " + text::round(round) + " at " +
                          to_string(acceptance->coord) + " before that was durable");
    }
  }
}

bool Checker::holds(NodeId node, Incarnation incarnation, RoundNum round, const CoordNum& coord) {
  const Incarnation counting = incarnation_at(node, round);
  if (counting != incarnation && counting != Incarnation::max()) return true;  // See I13.
  const std::vector<Accepted>& accepted = at(round).accepted;
  return std::any_of(accepted.begin(), accepted.end(), [&](const Accepted& each) {
    return each.coord == coord && std::find(each.by.begin(), each.by.end(), node) != each.by.end();
  });
}

// --- The clients ---------------------------------------------------------------------------------

void Checker::on_append(const EntryId& id) {
  const auto [it, is_new] = clients_.try_emplace(id);
  if (!is_new) it->second.appended_again = true;
}

void Checker::on_acknowledged(const EntryId& id, RoundNum round) {
  const RoundNum effect = effect_of(id);
  clients_[id].acknowledged = effect;
  acknowledged_to_ = std::max(acknowledged_to_, effect);
  // The receipt for a repeat names no round.
  if (effect == RoundNum() || (round != RoundNum() && effect != round)) {
    violation("I9", "append " + to_string(id) + " was acknowledged in " + text::round(round) +
                        ", where it had no effect");
  }
}

void Checker::on_failed(const EntryId& id, ClientView view) {
  Client& client = clients_[id];
  if (view == ClientView::kNeverHappens) client.never_happens = true;
  // A second append of the same id may still place it.
  if (view == ClientView::kDidNotHappen && !client.appended_again) client.did_not_happen = true;
}

RoundNum Checker::effect_of(const EntryId& id) const {
  const auto it = effects_.find(id);
  return it == effects_.end() ? RoundNum() : it->second;
}

void Checker::on_read(NodeId node, RoundNum bound, RoundNum applied) {
  if (applied < bound) {
    violation("I11", "node " + to_string(node) + " answered a linearizable read after " +
                         text::round(applied) + " although " + text::round(bound) +
                         " was acknowledged before it began");
  }
  acknowledged_to_ = std::max(acknowledged_to_, applied);
}

void Checker::finish() {
  for (const auto& [id, client] : clients_) {
    const RoundNum effect = effect_of(id);
    if (client.acknowledged != RoundNum() && effect != client.acknowledged) {
      violation("I9", "append " + to_string(id) + ", acknowledged in " +
                          text::round(client.acknowledged) + ", is not in the log");
    }
    const bool is_final = client.never_happens || (client.did_not_happen && !client.appended_again);
    if (is_final && effect != RoundNum()) {
      violation("I15", "append " + to_string(id) + " was said not to happen and took effect in " +
                           text::round(effect));
    }
  }
}

}  // namespace synod::simulation
