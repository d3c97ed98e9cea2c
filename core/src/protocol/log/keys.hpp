// The table of keys, which makes a repeated append harmless even if it is a new entry (ADR 101).
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include <synod/component.hpp>
#include <synod/entry.hpp>
#include <synod/state_machine.hpp>

#include "protocol/log/key_queue.hpp"

namespace synod::protocol {

// Tells an entry from another one with the same key.
[[nodiscard]] std::uint32_t print_of_content(const Entry& entry);

// Part of the replicated state. It holds `room` dated keys, and as many others. It forgets a key
// only to make room for one of its kind, and then the oldest. Before the first key, it allocates
// nothing.
//
// Invariants: a dated key that was forgotten is out of date for good. Any other key stays for
// kLifetime of replicated time. No verdict depends on an outcome, so a copy without outcomes
// decides alike.
class Keys {
 public:
  static constexpr Duration kLifetime = std::chrono::minutes(10);
  // The keys of its rows in a database begin here, above those of all origins.
  static constexpr std::uint64_t kFirstRow = 0x4000'0000'0000'0000;
  // What a database has of the table; empty if it has nothing.
  struct Stored {
    Payload summary;
    std::vector<KeyPages::Extent> extents;
  };

  // Why `entry` has no effect now, if so. Requires, as do the next three: it has a key.
  [[nodiscard]] std::optional<SkipReason> judge(const Entry& entry, std::uint64_t room) const;
  // Requires: judge() has no objection.
  void add(const Entry& entry, std::uint64_t room);
  // For the entry that was added last.
  void keep_outcome(const Entry& entry, std::span<const std::byte> outcome, std::uint64_t room);
  // Of the entry that took effect with the same key.
  [[nodiscard]] std::optional<Payload> outcome_of(const Entry& entry) const;
  // A hint that judge() will soon be asked about the entry.
  void prefetch(const Entry& entry) const;

  void pass(const TimeStep& step);
  // Says how long a step of time may take; max() if no key needs one.
  [[nodiscard]] Duration shortest_timeout() const;

  [[nodiscard]] bool is_unused() const { return queues_.empty(); }
  [[nodiscard]] std::uint64_t size() const;
  [[nodiscard]] std::uint64_t bytes() const;  // Of all rows but the first.
  // No user's key with this date or a later one is out of date. Zero until one is forgotten.
  [[nodiscard]] std::chrono::milliseconds held_from() const;

  // The rows that a database must write or erase. `stored` becomes what it has afterwards.
  void add_changes(Stored& stored, std::vector<HeadRow>& rows) const;
  // All rows, ascending. add_row() takes them in that order, and is false if one does not fit.
  [[nodiscard]] std::vector<HeadRow> rows() const;
  [[nodiscard]] bool add_row(const HeadRow& row);
  // Checks the invariants of a decoded table.
  [[nodiscard]] bool is_sound(std::uint64_t room) const;

  friend bool operator==(const Keys& a, const Keys& b) { return a.rows() == b.rows(); }
  template <class Tape>
  void record_on(Tape& tape) {
    std::vector<HeadRow> all = rows();
    tape(all);
    if (!tape.reads()) return;
    queues_.clear();
    ages_ = {};
    shares_.clear();
    for (const HeadRow& row : all) (void)add_row(row);
  }

 private:
  enum Kind : std::uint8_t { kUndated, kDated, kKinds };

  // The unknown keys of `user` with an earlier date are out of date.
  struct Horizon {
    std::uint64_t user = 0;
    std::uint64_t date = 0;

    static auto fields(auto& m) { return std::tie(m.user, m.date); }
  };
  // The undated keys below `end` expire with the countdown.
  struct Cohort {
    std::uint64_t end = 0;
    Countdown age;

    static auto fields(auto& m) { return std::tie(m.end, m.age); }
  };
  struct Ages {
    std::uint64_t common_horizon = 0;  // It holds for all users.
    std::vector<Horizon> horizons;     // By ascending user.
    std::uint64_t expired_to = 0;      // The undated keys below this number may be forgotten.
    std::vector<Cohort> cohorts;       // The oldest first.

    static auto fields(auto& m) {
      return std::tie(m.common_horizon, m.horizons, m.expired_to, m.cohorts);
    }
  };
  struct Summary;

  [[nodiscard]] std::uint64_t horizon_of(std::uint64_t user) const;
  void raise_horizon(const KeyQueue::Known& forgotten);
  [[nodiscard]] bool has_undated_room(std::uint64_t user, std::uint64_t room) const;
  [[nodiscard]] bool add_summary(const Payload& bytes);

  std::vector<KeyQueue> queues_;  // By kind, from the first key on.
  Ages ages_;
  // How many undated keys of each user have not expired. Empty until it is asked for.
  mutable std::map<std::uint64_t, std::uint64_t> shares_;
};

}  // namespace synod::protocol
