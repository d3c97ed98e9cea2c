// Raises the cluster's version, and keeps the entries of a later version out of the log (ADR 45).
//
// A client names the version in bits of its request's number, because a new field would make a node
// of 0.2 close the connection. If an entry enters the log without its version, a program that knows
// the version drops its state instead of applying the entry.
#pragma once

#include <vector>

#include "node/runner.hpp"

namespace synod {

// Requires of each request: the runner has been started, and stop() has not been called.
class Upgrades {
 public:
  using Done = absl::AnyInvocable<void(absl::StatusOr<VersionReport>)>;

  explicit Upgrades(Runner& runner) : runner_(runner) {}

  // Node::async_versions() and Node::async_upgrade() describe these two.
  void ask(Done done);
  void upgrade(Done done);
  // Passes each append to the runner, once the cluster has the version that its entry needs. If the
  // cluster's format has no envelopes, the entry loses its own, or is refused if it has a key. The
  // caller must keep `cancellation` alive.
  void append(AppendRun&& run, Cancellation* cancellation = nullptr);
  void append(AppendRequest&& request, Cancellation* cancellation = nullptr) {
    append(AppendRun(std::move(request)), cancellation);
  }
  // Whether this node has applied that version of the state, and its program supports it.
  [[nodiscard]] bool has(StateVersion version) {
    return version <= seen_ || version <= look_up_version();
  }
  // Whether this node has applied a format whose entries may name their callers.
  [[nodiscard]] bool has_envelopes();
  // The refusal of a key before that format. A node of an earlier release may have applied it.
  [[nodiscard]] static AppendError too_early_for_keys();
  // A linearizable read, which fails with kInvalid unless has(version) holds after it.
  void catch_up_to(StateVersion version, Timestamp deadline,
                   absl::AnyInvocable<void(absl::Status)> done);

  void on(const VersionsHeard& heard);
  // The runner has stopped.
  void stop();

 private:
  [[nodiscard]] bool allows(const Entry& entry) {
    return entry.kind != EntryKind::kState ||
           (has(entry.tag) && (!entry.has_envelope || has_envelopes()));
  }
  StateVersion look_up_version();
  [[nodiscard]] AppendError too_early_for(StateVersion version) const;
  void catch_up_for(AppendRequest request, Cancellation* cancellation);
  void raise(VersionReport report, Done done);

  Runner& runner_;
  StateVersion seen_ = 0;  // The node has applied at least this version.
  bool has_envelopes_ = false;
  std::uint64_t waiting_bytes_ = 0;  // Of the entries for which the node catches up.
  std::vector<Done> askers_;
};

}  // namespace synod
