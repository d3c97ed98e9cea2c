// A copy of a state on disk that never crashes. Each node's database must equal it (I25).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/detail/state_store.hpp>
#include <synod/simulation/checker.hpp>
#include <synod/simulation/detail/state_on_disk.hpp>
#include <synod/simulation/observer.hpp>

#include "protocol/log/origins.hpp"

namespace synod::simulation {

using HeadRows = std::map<std::uint64_t, Payload>;

// The round of the commit with these rows; 0 if there are none.
[[nodiscard]] RoundNum round_of(const HeadRows& rows);

// Applies each round when the first node does, in a transaction of its own, and notes what the
// database must then hold. It reports differences to the checker.
class ReferenceCopy {
 public:
  // What a node's database did last. It hints at the cause of a difference.
  enum class After : std::uint8_t { kEntries, kRollBack, kOpen, kRestore };

  // `checker` must outlive this object, and so must `observer`, which may be null.
  ReferenceCopy(std::unique_ptr<StateOnDisk> state, const Observer* observer, Checker& checker)
      : state_(std::move(state)), observer_(observer), checker_(checker) {}

  [[nodiscard]] StateOnDisk& state() { return *state_; }
  // Ignores a round that it has had.
  void follow(RoundNum round, const Entry& entry, std::optional<SkipReason> skipped);
  // Requires: the copy has had the round.
  [[nodiscard]] const Entry& entry_of(RoundNum round) const {
    return rounds_.at(round.value()).entry;
  }

  // `digest` is of the data in the commit with these rows. Requires: they have a state.
  void compare(NodeId node, After after, const HeadRows& rows, std::uint64_t digest);
  void compare(NodeId node, RoundNum round, const std::optional<Payload>& outcome);

 private:
  // What a copy has after a round.
  struct Result {
    std::optional<Payload> outcome;
    std::uint64_t data = 0;
    std::uint64_t fields = 0;
    friend bool operator==(const Result&, const Result&) = default;
  };
  struct Round {
    Entry entry;
    std::optional<SkipReason> skipped;
    Result result = {};
    std::uint64_t origins = 0;
    std::uint64_t log_digest = 0;
    RoundNum time_step = {};
    std::optional<std::uint64_t> head = {};  // As the first node has committed it.
  };
  // Declared in dependency order.
  struct Copy {
    std::unique_ptr<DiskStateType> type;
    std::unique_ptr<DatabaseFiles> files;
    std::unique_ptr<Database> database;
    std::unique_ptr<StateMachine> state;
    std::uint8_t format = 0;
  };

  [[nodiscard]] bool begin();
  // Round 0 creates the database. `shows`: to StateOnDisk::on_round().
  [[nodiscard]] absl::StatusOr<Result> apply(Copy& copy, RoundNum round, bool shows);
  [[nodiscard]] absl::Status change(Copy& copy, RoundNum round, Result& result);
  // Why the state has failed, if it has. Nothing: the database wants the round again.
  [[nodiscard]] static std::optional<std::string> attempt(Copy& copy, const StoreStep& step,
                                                          StateVersion first);
  void add(Round round);
  [[nodiscard]] std::string difference_of_rows(const HeadRows& rows, Round& known) const;
  [[nodiscard]] std::string cause(RoundNum round, After after);
  [[nodiscard]] std::string name(RoundNum round) const;

  std::unique_ptr<StateOnDisk> state_;
  const Observer* observer_;
  Checker& checker_;
  Copy copy_;
  protocol::Origins origins_{0};
  std::vector<Round> rounds_;
};

}  // namespace synod::simulation
