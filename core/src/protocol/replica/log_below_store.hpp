// The entries in a journal that the database of a state on disk has applied already (ADR 57).
#pragma once

#include <cstdint>

#include <synod/limits.hpp>
#include <synod/record.hpp>

#include "protocol/shared/run_table.hpp"

namespace synod::protocol {

// The node keeps the last of them for nodes that lag, which would otherwise need a snapshot. The
// digest of the log tells whether the journal leads to the database, even beyond its commit mark.
// There the attempts must fit too: the database may be another node's, or the journal an old one.
class LogBelowStore {
 public:
  struct Point {
    RoundNum round;
    std::uint64_t digest = 0;
    std::uint64_t attempts = 0;  // Learner::attempts().
    std::uint8_t format = 0;
  };
  enum class Verdict : std::uint8_t {
    kLeadsThere,
    kHasGap,       // The database is a copy, or the journal has lost entries.
    kContradicts,  // The journal has committed other entries.
  };

  // The journal begins after `snapshot`, and the database is at `store`.
  LogBelowStore(Point snapshot, Point store, const Limits& limits);

  // Takes the journal's records in order.
  void add(const Record& record);
  // Records before the next ones are lost.
  void skip_hole() { has_gap_ = has_gap_ || reached_.round < store_.round; }
  [[nodiscard]] RoundNum store_round() const { return store_.round; }
  [[nodiscard]] Verdict finish();
  // After kLeadsThere. If not, the database proves no acceptance until the next snapshot.
  [[nodiscard]] bool has_its_sum() const { return reached_.attempts == store_.attempts; }
  // After kLeadsThere: the last entries up to the database's round.
  [[nodiscard]] RunTable take_entries() { return std::move(committed_); }

 private:
  void walk_to(RoundNum round);

  Point reached_;
  Point store_;
  RoundNum unsummed_to_;  // The last round of a format without the sum of attempts.
  std::uint64_t entries_max_;
  std::uint64_t bytes_max_;
  RunTable accepted_;
  RunTable committed_;
  std::uint64_t bytes_ = 0;  // Of the committed entries up to `reached_`.
  bool has_gap_ = false;
};

}  // namespace synod::protocol
