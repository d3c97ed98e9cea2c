#include <synod/compat/old_calls.hpp>

namespace synod::compat {

void take_snapshot(NodeCore& core, NodeCore::Done<absl::StatusOr<SavedSnapshot>> done) {
  if (!is_old_program()) return core.post(&NodeCore::take_snapshot, std::move(done));
  core.post(&NodeCore::copy_snapshot,
            [done = std::move(done)](const absl::StatusOr<SnapshotPtr>& copy) mutable {
              if (!copy.ok()) return done(copy.status());
              done(SavedSnapshot{(*copy)->round, (*copy)->bytes.size(), *copy});
            });
}

std::string describe_view(const ReplicaView& view) {
  return "node " + to_string(view.id) + " " + std::string(to_string(view.standing)) + " " +
         std::string(to_string(view.participation)) + " applied=" + to_string(view.applied) +
         " promised=" + to_string(view.promised) + " leader=" + to_string(view.leader.id());
}

}  // namespace synod::compat
