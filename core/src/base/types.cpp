#include <synod/types.hpp>

#include <span>
#include <system_error>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/hash.hpp>

namespace synod {

ClusterId ClusterId::of(std::string_view name) {
  const std::uint64_t value = fingerprint(std::as_bytes(std::span(name)));
  return ClusterId(value != 0 ? value : 1);
}

std::string to_string(RoundNum round) { return std::to_string(round.value()); }
std::string to_string(NodeId node) { return std::to_string(node.value()); }
std::string to_string(Incarnation incarnation) { return hex_text("", incarnation.value()); }

std::string to_string(ClusterId cluster) { return hex_text("", cluster.value()); }

std::string to_string(const CoordNum& coord) {
  return std::to_string(coord.counter) + "." + to_string(coord.proposer);
}

std::string to_string(const EntryId& id) {
  return to_string(id.origin.round) + "." + std::to_string(id.number);
}

std::string to_string(const SessionId& session) {
  return to_string(session.cluster) + "-" + to_string(session.origin.round) + "-" +
         hex_text("", session.origin.key, 8);
}

bool parse_session_id(std::string_view text, SessionId& session) {
  const std::size_t first = text.find('-');
  const std::size_t last = text.rfind('-');
  if (first == std::string_view::npos || first == last || last + 9 != text.size()) return false;
  std::uint64_t round = 0;
  std::uint64_t key = 0;
  SessionId read;
  if (!parse_whole(text.substr(first + 1, last - first - 1), round) || round == 0 ||
      !parse_whole(text.substr(last + 1), key, 16) ||
      !parse_cluster_id(text.substr(0, first), read.cluster)) {
    return false;
  }
  read.origin = {RoundNum(round), static_cast<std::uint32_t>(key)};
  session = read;
  return true;
}

bool parse_cluster_id(std::string_view text, ClusterId& cluster) {
  std::uint64_t value = 0;
  if (text.size() != 16 || !parse_whole(text, value, 16) || value == 0) return false;
  cluster = ClusterId(value);
  return true;
}

}  // namespace synod
