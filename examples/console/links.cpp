#include "links.hpp"

#include <algorithm>

namespace console {

void Links::depart(synod::NodeId from, synod::Outgoing& outgoing) {
  for (const synod::NodeId to : std::exchange(outgoing.to, {})) {
    if (launch({++numbers_, from, to, outgoing.message})) outgoing.to.push_back(to);
  }
}

bool Links::launch(Flight flight) {
  trace_.draw(Happening::kSent, flight);
  const bool is_cut = cuts_.contains(std::minmax(flight.from, flight.to));
  if (is_cut || !plugged_in_.contains(flight.to)) {
    trace_.draw(is_cut ? Happening::kCut : Happening::kReceiverDown, flight);
    return false;
  }
  ++departures_;
  ++under_way_;
  flights_[{flight.from, flight.to}].push_back(std::move(flight));
  return true;
}

void Links::arrive(synod::NodeId from, synod::NodeId to, const synod::Message& message) {
  Flight* match = nullptr;  // The first that is awaited. Otherwise the message is a duplicate.
  for (Flight& flight : flights_[{from, to}]) {
    if (flight.message == message && (match == nullptr || match->has_arrived)) match = &flight;
  }
  if (match == nullptr) return;
  if (!std::exchange(match->has_arrived, true)) --under_way_;
  trace_.draw(Happening::kDelivered, *match);
}

bool Links::write_off() {
  for (const auto& [link, flights] : std::exchange(flights_, {})) {
    for (const Flight& flight : flights) {
      if (!flight.has_arrived) trace_.draw(Happening::kLost, flight);
    }
  }
  return std::exchange(under_way_, 0) > 0;
}

}  // namespace console
