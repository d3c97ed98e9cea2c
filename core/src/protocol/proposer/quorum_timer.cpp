#include "protocol/proposer/quorum_timer.hpp"

#include <algorithm>
#include <utility>

namespace synod::protocol {

void QuorumTimer::count_echo(const Electorate& electorate, NodeId from, Incarnation incarnation) {
  echoed_ |= electorate.bit_of(from, incarnation) |
             electorate.bit_of(shared_.options.id, shared_.options.incarnation);
  if (electorate.is_phase2_quorum(echoed_ & electorate.all())) note_quorum();
}

Timestamp QuorumTimer::worked_at(bool waits) const {
  return waits ? std::min(quorum_at_, waits_since_) : quorum_at_;
}

Duration QuorumTimer::patience() const {
  return shared_.pace.patience(shared_.options.quorum_timeout);
}

// A leader has a turn with each beat. If it had none, it has probably applied a slow entry, and the
// acceptors will now be silent for as long. So it waits that much longer, but not twice without an
// answer between (H15). For nodes that rest, Slowdown does this instead.
void QuorumTimer::excuse_stall(bool waits) {
  const Duration stall = shared_.now.since(std::exchange(ticked_at_, shared_.now));
  if (stall <= shared_.beat() * 3 / 2 || shared_.options.rests) return;
  // After a stall as long as the time-out, the followers may have another leader.
  if (stall >= shared_.options.quorum_timeout || worked_at(waits) <= excused_at_) return;
  excused_at_ = shared_.now;
  excused_until_ = shared_.now.after(stall).after(patience());
}

Timestamp QuorumTimer::runs_out_at(bool waits) const {
  return std::max(worked_at(waits).after(patience()), excused_until_);
}

// The patience is never shorter than the time-out, and costs more to find out.
bool QuorumTimer::has_run_out(bool waits) const {
  return shared_.now.since(worked_at(waits)) >= shared_.options.quorum_timeout &&
         shared_.now >= runs_out_at(waits);
}

// Beats wait for no sync, so the trust is at most one quorum_timeout, even on slow disks.
Duration QuorumTimer::trust(bool waits) const {
  const Timestamp end = std::max(runs_out_at(waits), shared_.now);
  const Duration longest = std::min(shared_.options.quorum_timeout, shared_.trust_limit.limit());
  return std::min(end.since(shared_.now), longest);
}

}  // namespace synod::protocol
