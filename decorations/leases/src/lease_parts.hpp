// Declarations that this decoration's source files share.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <variant>

#include <synod/decorations/leases.hpp>

namespace synod::leases {

// --- Entries. Only Take makes a claim, and it takes effect once: a claim that ended never returns.

struct Take {
  std::string name;
  std::uint64_t claim = 0;
  NodeId node;
  Duration duration = Duration::zero();
  bool waits = false;

  static auto fields(auto& m) { return std::tie(m.name, m.claim, m.node, m.duration, m.waits); }
};
struct Extend {
  std::string name;
  std::uint64_t claim = 0;

  static auto fields(auto& m) { return std::tie(m.name, m.claim); }
};
struct Release {
  std::string name;
  std::uint64_t claim = 0;

  static auto fields(auto& m) { return std::tie(m.name, m.claim); }
};
using Change = std::variant<Take, Extend, Release>;

[[nodiscard]] absl::Status check_terms(const std::string& name, Duration duration);
// Why a Take left no claim.
[[nodiscard]] absl::Status why_not_taken(const Leases& state, const std::string& name);

// What a Lease shares with the node's thread.
struct Grant {
  std::shared_ptr<NodeLink> link;
  std::uint64_t claim = 0;
  std::uint64_t token = 0;
  std::atomic<Timestamp> trusted_until = Timestamp();
  std::atomic<bool> has_ended = false;
};

// A claim of this node, from the call until it is gone from the state.
struct Claimant {
  std::string name;
  LeaseOptions options;
  std::shared_ptr<NodeLink> link;
  Leaser::Taken taken;  // Until the caller has its answer.
  CancellationPtr cancellation = nullptr;

  std::uint64_t claim = 0;
  std::optional<Timestamp> asked_at = {};  // Just before it sent its last successful entry.
  Timestamp append_at = {};
  bool is_appending = false;
  std::optional<Timestamp> give_up_at = {};  // Set when it first is in line.
  std::shared_ptr<Grant> grant = nullptr;
  bool releases = false;
  absl::AnyInvocable<void(absl::Status)> released = nullptr;
};

}  // namespace synod::leases
