// The acceptor's side of a master lease (ADR 35).
#pragma once

#include <synod/message.hpp>
#include <synod/record.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// I11: while a grant lasts, also across a restart, only the memory that holds it can raise
// the acceptor's promise (H10).
class Lessor {
 public:
  explicit Lessor(Shared& shared) : shared_(shared) {}

  // Requires: the acceptor's promise is the leader's number.
  void on(const LeaseRequest& request);
  // The owner of `coord` will never read by a lease at that number, or a lower one, again.
  void release(const CoordNum& coord);

  // Whether a grant forbids raising the promise to `coord`.
  [[nodiscard]] bool bars(const CoordNum& coord) const;
  // Lets the present grant run out, and leaves time for a campaign after it. Otherwise a leader
  // that is read from could never be replaced.
  void yield();
  [[nodiscard]] Duration time_left() const {
    return shared_.now < until_ ? until_.since(shared_.now) : Duration::zero();
  }
  [[nodiscard]] NodeId holder() const { return holder_.proposer; }
  // Call it in every turn. True once after a grant has ended.
  [[nodiscard]] bool tick();
  [[nodiscard]] Timestamp deadline() const;

  void restore(const LeaseRecord& record) { longest_ = record.longest; }
  // The journal holds the promise, but not when the last grant began.
  void end_replay(const CoordNum& promised);
  // For a checkpoint.
  void write_anew();

 private:
  void hold(const CoordNum& holder, Duration duration);

  Shared& shared_;
  Duration longest_ = Duration::zero();  // Durable before any grant of that length leaves.
  CoordNum holder_;
  Timestamp until_;
  bool is_granted_ = false;  // Until tick() has reported the end.
  Timestamp yields_until_;   // Until then `holder_` gets no grant.

  SYNOD_RECORDED(longest_, holder_, until_, is_granted_, yields_until_);
};

}  // namespace synod::protocol
