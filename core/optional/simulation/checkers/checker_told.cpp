// Checks what nodes tell each other and their clients.
#include <synod/simulation/checker.hpp>

#include <algorithm>

#include "protocol/values/lineage.hpp"
#include "protocol/values/text.hpp"

namespace synod::simulation {

// --- What nodes tell each other ------------------------------------------------------------------

void Checker::on_vote(NodeId node, Incarnation incarnation, const Message& message) {
  incarnation = protocol::lineage_of(incarnation);
  const std::string who = "node " + to_string(node) + " said that it ";
  if (const auto* promise = std::get_if<protocol::Promise>(&message)) {
    if (nodes_[node].promised[incarnation] < promise->coord) {
      violation("I5", who + "promised " + to_string(promise->coord) + " before that was durable");
    }
    check_report(node, incarnation, *promise);
  } else if (const auto* answer = std::get_if<protocol::ReadAnswer>(&message)) {
    check_report(node, incarnation, *answer);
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
  const Incarnation counting = journal_at(node, round);
  if (counting != incarnation && counting != Incarnation::max()) return true;  // See I13.
  const std::vector<Accepted>& accepted = at(round).accepted;
  return std::any_of(accepted.begin(), accepted.end(), [&](const Accepted& each) {
    return each.coord == coord && std::find(each.by.begin(), each.by.end(), node) != each.by.end();
  });
}

std::optional<CoordNum> Checker::last_vote(NodeId node, Incarnation incarnation, RoundNum round,
                                           std::optional<CoordNum> below) {
  std::optional<CoordNum> last;
  for (const Accepted& each : at(round).accepted) {
    if (below.has_value() && each.coord >= *below) continue;
    if (std::ranges::contains(each.by, node)) last = std::max(last, std::optional(each.coord));
  }
  if (!last.has_value() || nodes_[node].rolled_back.contains(incarnation)) return std::nullopt;
  return journal_at(node, round) == incarnation ? last : std::nullopt;
}

// H17. A concealed acceptance costs an entry only if several more faults coincide, so this does not
// wait for them. The node may have accepted more at the promised number since it wrote the page.
void Checker::check_report(NodeId node, Incarnation incarnation, const protocol::Promise& page) {
  if (page.pages > 1 && page.accepted.empty()) return;
  const RoundNum first = page.page == 0 ? page.speaks_from : page.accepted.front().round;
  const bool is_last = page.page + 1 >= page.pages;
  const RoundNum end = is_last ? RoundNum(rounds_.size()) : page.accepted.back().round.next();
  for (RoundNum round = first; round < end; round = round.next()) {
    const std::optional<CoordNum> voted = last_vote(node, incarnation, round, page.coord);
    if (!voted.has_value()) continue;
    const auto told = std::ranges::find(page.accepted, round, &PlacedEntry::round);
    if (told != page.accepted.end() && told->coord >= *voted) continue;
    return violation("I5", "node " + to_string(node) + " promised " + to_string(page.coord) +
                               " and concealed that it accepted " + text::round(round) + " at " +
                               to_string(*voted));
  }
}

void Checker::check_report(NodeId node, Incarnation incarnation,
                           const protocol::ReadAnswer& answer) {
  for (RoundNum round = answer.untouched_from; round.value() < rounds_.size();
       round = round.next()) {
    if (!last_vote(node, incarnation, round, std::nullopt).has_value()) continue;
    return violation("I11", "node " + to_string(node) + " answered a read and concealed that it " +
                                "accepted " + text::round(round));
  }
}

// --- The clients ---------------------------------------------------------------------------------

void Checker::on_append(const EntryId& id) {
  const auto [it, is_new] = clients_.try_emplace(id);
  if (!is_new) it->second.appended_again = true;
}

void Checker::on_acknowledged(const EntryId& id, RoundNum round) {
  const RoundNum effect = effect_of(id);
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
    const bool is_final = client.never_happens || (client.did_not_happen && !client.appended_again);
    if (is_final && effect != RoundNum()) {
      violation("I15", "append " + to_string(id) + " was said not to happen and took effect in " +
                           text::round(effect));
    }
  }
}

}  // namespace synod::simulation
