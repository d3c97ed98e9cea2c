#include "protocol/values/text.hpp"

#include <algorithm>

#include <synod/origin.hpp>

namespace synod::text {
namespace {

constexpr std::size_t kShownPayloadMax = 24;
constexpr std::uint64_t kShownNumberMax = 99'999'999;

// Shortens a random number to its first digits.
std::string drawn(std::uint64_t number) {
  return number <= kShownNumberMax ? std::to_string(number)
                                   : to_string(Incarnation(number)).substr(0, 8);
}

// A word that stands by itself in a line: printable, without a space, and no number sign before it.
bool is_word(std::string_view text) {
  const bool fits = !text.empty() && text.size() <= kShownPayloadMax && text.front() != '#';
  return fits && std::all_of(text.begin(), text.end(), [](char c) { return c > ' ' && c <= '~'; });
}

std::string payload(const Entry& entry) {
  const Payload content = entry.shared_content();
  const std::string_view said = content.text();
  if (is_word(said)) return std::string(said);
  if (said.empty()) return id(entry.id);
  return id(entry.id) + ":" + std::to_string(said.size()) + "b";
}

std::string by(const Caller& caller) {
  if (caller.kind != CallerKind::kClient) return caller.is_server() ? " by the server" : "";
  return is_word(caller.user) ? " by user " + caller.user : " by a client";
}

std::string readmit(const Entry& entry) {
  Readmit change;
  if (!decode(entry.payload, change)) return "readmit " + id(entry.id) + " (malformed)";
  return "readmit(" + to_string(change.node) + " " + to_string(change.expected) + "->" +
         to_string(change.incarnation) + ")";
}

std::string members_change(const Entry& entry) {
  MembersChange change;
  if (!decode(entry.payload, change)) return "members " + id(entry.id) + " (malformed)";
  const auto node_of = [](const auto& each) {
    if constexpr (requires { each.node; })
      return to_string(each.node);
    else
      return to_string(each.id);
  };
  const std::string admitted = listed(change.admitted, node_of);
  const std::string members = listed(change.cluster.members, node_of);
  return "members(" + members.substr(members.empty() ? 0 : 1) +
         (admitted.empty() ? "" : " new" + admitted) + ")";
}

std::string origin_change(const Entry& entry) {
  OriginChange change;
  if (!decode(entry.shared_content(), change)) return "origin " + id(entry.id) + " (malformed)";
  if (const auto* open = std::get_if<OpenOrigin>(&change)) {
    return "open(" + drawn(open->nonce) +
           (open->timeout > Duration::zero() ? " for a session)" : ")");
  }
  if (const auto* open = std::get_if<OpenOrdered>(&change)) {
    return "open(" + drawn(open->nonce) + " in order)";
  }
  if (const auto* close = std::get_if<CloseEntries>(&change)) {
    return "close(" + listed(close->ids, id).substr(close->ids.empty() ? 0 : 1) + ")";
  }
  return "end(" + round(std::get<EndOrigin>(change).origin.round) + ")";
}

std::string time_step(const Entry& entry) {
  TimeStep step;
  if (!decode(entry.payload, step)) return "time " + id(entry.id) + " (malformed)";
  return "time(" + round(step.after) + "+" + duration(step.passed) + ")";
}

}  // namespace

std::string round(RoundNum round) { return "r" + to_string(round); }

std::string rounds(RoundNum first, RoundNum last) {
  if (first == last) return round(first);
  return round(first) + ".." + (last == RoundNum::max() ? "" : to_string(last));
}

std::string coord(const CoordNum& coord) { return "c" + to_string(coord); }

std::string id(const EntryId& id) {
  return "#" + (id.origin.is_nil() ? drawn(id.number) : to_string(id));
}

std::string entry(const Entry& entry) {
  switch (entry.kind) {
    case EntryKind::kNoop:
      return entry.is_marker() ? "marker" : "noop";
    case EntryKind::kState:
      return payload(entry) + by(entry.caller());
    case EntryKind::kComponent:
      if (entry.is_upgrade()) return "upgrade(" + to_string(version_of(entry)) + ")";
      return "@" + std::to_string(entry.tag) + ":" + payload(entry);
    case EntryKind::kReadmit:
      return readmit(entry);
    case EntryKind::kOrigin:
      return origin_change(entry) + by(entry.caller());
    case EntryKind::kTime:
      return time_step(entry);
    case EntryKind::kMembers:
      return members_change(entry);
  }
  return "unknown";
}

std::string placed(const PlacedEntry& placed) {
  return round(placed.round) + " " + coord(placed.coord) + " " + entry(placed.entry);
}

std::string genesis(const GenesisMap& map) {
  std::string text;
  for (const GenesisMember& each : map.members) {
    text += (text.empty() ? "" : " ") + to_string(each.member.id);
  }
  return text;
}

std::string duration(Duration duration) {
  if (duration == Duration::max()) return "never";
  const std::int64_t microseconds = duration.count();
  if (microseconds % 1000 == 0) return std::to_string(microseconds / 1000) + "ms";
  return std::to_string(microseconds) + "us";
}

}  // namespace synod::text
