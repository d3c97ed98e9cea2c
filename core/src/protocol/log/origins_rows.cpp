// The table of origins row by row, as a database keeps it.
#include <algorithm>

#include <synod/fields.hpp>

#include "protocol/log/origins.hpp"

namespace synod::protocol {

std::vector<RoundNum> Origins::rounds() const {
  std::vector<RoundNum> rounds;
  rounds.reserve(rows_.size());
  for (const Row& each : rows_) rounds.push_back(each.name.round);
  return rounds;
}

Payload Origins::bytes_of_row(RoundNum round) const {
  const auto found =
      std::ranges::lower_bound(rows_, round, {}, [](const Row& each) { return each.name.round; });
  return found != rows_.end() && found->name.round == round ? to_payload(*found) : Payload();
}

bool Origins::add_row(const Payload& bytes) {
  sessions_.reset();
  return from_bytes(bytes.bytes(), rows_.emplace_back());
}

std::vector<Origins::Silence> Origins::silences() const {
  std::vector<Silence> all;
  for (const Row& each : rows_) {
    if (each.is_session()) all.push_back({each.name.round, each.idle});
  }
  return all;
}

void Origins::restore(const Silence& silence) {
  const auto found = std::ranges::lower_bound(rows_, silence.session, {},
                                              [](const Row& each) { return each.name.round; });
  const bool is_there = found != rows_.end() && found->name.round == silence.session;
  if (is_there && found->idle.used == silence.idle.used) found->idle = silence.idle;
}

}  // namespace synod::protocol
