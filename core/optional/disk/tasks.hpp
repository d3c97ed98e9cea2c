// What the node asks of the writer of its database, and what the writer answers.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/database.hpp>
#include <synod/detail/service/apply_link.hpp>
#include <synod/detail/state_store.hpp>

namespace synod::disk {

// The first piece in each snapshot of a state on disk.
inline constexpr std::string_view kFirstPiece = "Synod state on disk";

// The content of kFieldsRow. Empty if the state cannot be saved.
[[nodiscard]] Payload fields_of(const StateMachine& state);
// False: see StateMachine::snapshot_failure().
[[nodiscard]] bool load_fields(StateMachine& state, const Payload& fields);

// The cluster's format in the round of this row.
[[nodiscard]] std::uint8_t format_in(const HeadRow& head);
// The cluster's format in the round of `step`, if it was `before` in the previous one.
[[nodiscard]] std::uint8_t format_at(const StoreStep& step, std::uint8_t before);

// Whether the step has the rules of an entry. The state's on_time() may write, too.
[[nodiscard]] bool may_write(const StateMachine& state, const StoreStep& step);
// These two let `state` use `database`, between its begin_entry() and end_entry(). Nothing: that
// wants the transaction repeated, and `state` is of no use. This one runs `work`, such as create().
[[nodiscard]] std::optional<std::string> migrate(Database& database,
                                                 absl::FunctionRef<std::string()> work);
[[nodiscard]] std::optional<ApplyResult> take_step(StateMachine& state, Database& database,
                                                   const StoreStep& step);

// The database is empty, and the state begins at this version.
struct Begin {
  Version version;
};
// The state continues with the database as it is.
struct Resume {
  Payload fields;
};
struct Apply {
  std::vector<StoreStep> steps;
  std::uint8_t format = 0;  // Before the first step.
  // The entry of this round counts as failed without another attempt, for this reason.
  RoundNum given_up = {};
  std::string why_given_up = {};
};
struct Commit {
  RoundNum round;
  std::vector<HeadRow> rows;
};
// Rolls back, and drops the state.
struct Discard {};
struct Distrust {};
// The three steps of loading a snapshot.
struct Clear {
  HeadRow head;
  StateVersion version = 0;
};
struct Restore {
  std::vector<Payload> pieces;
};
struct Load {
  Payload rest;  // Empty: the fields are those of a new state, as after `synod-sqlite found`.
};
// As StateStore::stage(). Its errors cost only the staged pieces.
struct Stage {
  std::uint64_t first = 0;
  std::vector<Payload> pieces = {};
};
// Stands for Clear and Restore. Load and Commit follow, in the same transaction.
struct Switch {
  Version version;
};
// Reports that all earlier tasks are done, and with `needs_view` also a view of their last commit.
struct Mark {
  bool needs_view = false;
  std::uint64_t number = 0;
};
using Task = std::variant<Begin, Resume, Apply, Commit, Discard, Distrust, Clear, Restore, Load,
                          Stage, Switch, Mark>;

// What the state has answered in one round.
struct Answers {
  ApplyResult result;
  std::optional<Payload> outcome = {};
  std::shared_ptr<const Cluster> cluster = {};
  std::uint64_t concurrency = 0;
  std::optional<std::uint64_t> digest = {};
  std::vector<TopicNotice> topics = {};  // Those that the state has notified.
  std::uint64_t hash = 0;                // Of the outcome, and of what was written.
};

struct Reached {
  std::uint64_t number = 0;
  std::unique_ptr<DatabaseView> view;
  absl::Status failure;  // Why there is no view.
};

// Travels to the writer and back.
struct Job {
  std::deque<Task> tasks;  // The writer leaves those that it has not done.

  RoundNum first;  // Of `answers`.
  std::vector<Answers> answers;
  Payload fields;  // After an Apply or a Load; otherwise empty.
  std::optional<RoundNum> committed;
  std::vector<Reached> reached;
  std::optional<std::uint64_t> staged;  // The number of pieces, if that has changed.
  absl::Status staging_trouble;
  // Not OK: if it will pass, the tasks may be tried again. Otherwise the state is lost.
  absl::Status trouble;
  RoundNum troubled_round;  // The trouble arose inside the entry of this round; 0: elsewhere.
};

}  // namespace synod::disk
