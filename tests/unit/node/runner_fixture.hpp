// File: tests/unit/node/runner_fixture.hpp
//
// A runner over a scripted replica, a storage in the test's hands and a network that only notes.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include <gtest/gtest.h>
#include <synod/status.hpp>

#include "node/runner.hpp"
#include "unit/node/scripted_replica.hpp"
#include "unit/node/small_world.hpp"

namespace synod::testing {

class NoState final : public StateMachine {
 public:
  ApplyResult apply(RoundNum, const Entry&) override { return {}; }
  void skip(RoundNum, const Entry&, SkipReason) override {}
  std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  std::uint64_t concurrency() const override { return 1; }
  bool save(Bytes&) const override { return true; }
  bool load(std::span<const std::byte>) override { return true; }
  void drop() override {}
};

class RunnerFixture : public ::testing::Test {
 protected:
  RunnerFixture() {
    reset_script();
    options.replica.id = NodeId(1);
    options.replica.snapshot_every_bytes = 0;
  }

  void start() {
    runner.emplace(options, runtime, storage, communicator, state, nullptr, std::move(decorations));
    runner->on_stopped([this](absl::Status status) { stopped = status; });
    runner->start([this](absl::Status status) { started = status; });
    world.run_for(Duration(0));
  }
  // Appends an entry with this id; what becomes of it is in result[id].
  void append(std::uint64_t id, AppendRequest request = {}) {
    request.entry.id = EntryId{{}, id};
    request.entry.kind = EntryKind::kState;
    request.done = [this, id](absl::StatusOr<AppendReceipt> outcome) {
      results.emplace_back(id, std::move(outcome));
    };
    runner->append(std::move(request));
  }
  // Appends an entry that the runner is to number.
  void append_own(AppendRequest request = {}) {
    request.entry.kind = EntryKind::kState;
    request.done = [this](absl::StatusOr<AppendReceipt> outcome) {
      results.emplace_back(0, std::move(outcome));
    };
    runner->append(std::move(request));
  }
  // The row that the runner asked for was opened in `round`.
  void open_row(std::uint64_t round) {
    run();
    const auto* const asked = script().last<protocol::Append>();
    ASSERT_NE(asked, nullptr);
    OriginChange change;
    ASSERT_TRUE(decode(asked->entry.payload, change));
    script().rows[std::get<OpenOrigin>(change).nonce] = {RoundNum(round), 0};
    say(Applied{{RoundNum(round), {}, asked->entry}, SkipReason::kNoop, 1});
  }
  void run(Duration duration = Duration(0)) { world.run_for(duration); }
  // Makes the replica say something in the next turn, which begins now.
  void say(protocol::Output output) {
    const std::uint64_t sequence = std::max(output.sequence, script().output.sequence);
    script().output = std::move(output);
    script().output.sequence = sequence;
    runner->install_snapshot(nullptr);
    run();
  }
  void say(Event event) {
    protocol::Output output;
    output.events.push_back(std::move(event));
    say(std::move(output));
  }
  static Applied applied(std::uint64_t id, std::uint64_t round) {
    Entry entry;
    entry.id = EntryId{{}, id};
    return Applied{{RoundNum(round), {}, entry}, std::nullopt, 1};
  }
  static AppendFailed failed(std::uint64_t id, AppendErrorKind kind, Fate fate) {
    return {EntryId{{}, id}, {.kind = kind, .fate = fate}};
  }
  static Outgoing note(const std::string& name) { return {{NodeId(2)}, protocol::Note{name, {}}}; }
  // Names of the notes that left.
  std::vector<std::string> left() const {
    std::vector<std::string> names;
    for (const Outgoing& sent : communicator.sent) {
      names.push_back(std::get<protocol::Note>(sent.message).name);
    }
    return names;
  }
  AppendError error_of(std::size_t result) const {
    return append_error(results.at(result).second.status()).value_or(AppendError{});
  }

  World world;
  WorldRuntime runtime{world};
  Disk disk;
  WorldStorage storage{world, disk};
  WorldCommunicator communicator;
  NoState state;
  RunnerOptions options;
  std::vector<std::unique_ptr<Decoration>> decorations;
  std::optional<Runner> runner;
  std::optional<absl::Status> started;
  std::optional<absl::Status> stopped;
  std::vector<std::pair<std::uint64_t, absl::StatusOr<AppendReceipt>>> results;
};

}  // namespace synod::testing
