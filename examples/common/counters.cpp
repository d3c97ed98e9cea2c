#include "common/counters.hpp"

#include <algorithm>
#include <variant>

namespace examples {

Counters::OfType& Counters::counts_of(const synod::Message& message) {
  constexpr std::size_t kTypesMax = 128;  // A stranger can invent the names of notes.
  std::string type(synod::type_of(message));
  if (types_.size() >= kTypesMax && !types_.contains(type)) type = synod::kind_of(message);
  return types_[type];
}

void Counters::count(const synod::Traffic& traffic) {
  OfType& counts = counts_of(traffic.message);
  ++(traffic.is_sent ? counts.sent : counts.received);
  if (traffic.is_sent && is_repeat(traffic)) ++counts.repeated;
}

bool Counters::is_repeat(const synod::Traffic& traffic) {
  const synod::Message& message = traffic.message;
  Place place;
  if (const auto* prepare = std::get_if<synod::protocol::Prepare>(&message)) {
    place = {prepare->coord, prepare->round, prepare->page};
  } else if (const auto* promise = std::get_if<synod::protocol::Promise>(&message)) {
    place = {promise->coord, promise->round, promise->page};
  } else if (const auto* propose = std::get_if<synod::protocol::Propose>(&message)) {
    place = {propose->coord, propose->first, 0};
  } else if (const auto* acceptance = std::get_if<synod::protocol::Acceptance>(&message)) {
    place = {acceptance->coord, acceptance->first, 0};
  } else if (const auto* fetch = std::get_if<synod::protocol::Fetch>(&message)) {
    place = {{}, fetch->first, 0};
  } else {
    return false;
  }
  Place& furthest = furthest_[{traffic.node, message.index()}];
  const bool is_old = place <= furthest;
  furthest = std::max(furthest, place);
  return is_old;
}

}  // namespace examples
