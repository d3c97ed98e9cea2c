// The bytes of ensure_leadership. Each note is a datagram: it may be lost, and may come twice or
// late. Release 0.3 ignores these notes, so its links stay unmeasured.
#pragma once

#include <cstdint>
#include <tuple>
#include <variant>
#include <vector>

#include "survey.hpp"

namespace synod::lead_choice {

struct MeasuredLink {
  NodeId to;
  Link link;

  static auto fields(auto& m) { return std::tie(m.to, m.link); }
};

// Asks for a Reply, and tells what the sender has measured.
struct Probe {
  std::uint64_t due = 0;  // By the sender's clock. The receiver only returns it.
  Duration longest_pause = Duration::zero();
  std::vector<MeasuredLink> links = {};

  static auto fields(auto& m) { return std::tie(m.due, m.longest_pause, m.links); }
};

struct Reply {
  std::uint64_t due = 0;

  static auto fields(auto& m) { return std::tie(m.due); }
};

// On the wire, a note is a u8 kind (0: Probe, 1: Reply), followed by its fields in the notation of
// docs/formats/wire.md.
using Note = std::variant<Probe, Reply>;

}  // namespace synod::lead_choice
