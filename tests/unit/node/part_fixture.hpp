// What a part of the runner needs around it. The test sets the time and the phase.
#pragma once

#include <memory>
#include <string>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "node/shared/runner_shared.hpp"
#include "node/storage/storage_driver.hpp"
#include "unit/node/runner_fixture.hpp"

namespace synod::testing {

class NotingStorageDriver final : public StorageDriver {
 public:
  void run_as_turn(absl::FunctionRef<void()> work) override {
    ++turns;
    work();
  }
  void show(const Event& event) override { warnings.push_back(std::get<Warning>(event).text); }
  void fail(absl::Status status) override { failure = std::move(status); }

  int turns = 0;
  std::vector<std::string> warnings;
  absl::Status failure;
};

class PartFixture : public ::testing::Test {
 protected:
  PartFixture() {
    reset_script();
    options.replica.id = NodeId(1);
    replica = std::make_unique<protocol::Replica>(options.replica, state, voter,
                                                  protocol::Recovered{}, now);
  }

  // An append of an entry with this id; what its caller hears is added to `results`.
  AppendRequest request_for(EntryId id) {
    AppendRequest request;
    request.entry.id = id;
    request.entry.kind = EntryKind::kState;
    request.deadline = now.after(std::chrono::seconds(1));
    request.done = [this](absl::StatusOr<AppendReceipt> result) {
      results.push_back(std::move(result));
    };
    return request;
  }
  AppendError error_of(std::size_t result) const {
    return append_error(results.at(result).status()).value();
  }

  RunnerOptions options;
  Timestamp now{1'000'000};
  RunnerPhase phase = RunnerPhase::kRunning;
  bool in_turn = true;
  NoState state;
  IndiscriminateVoter voter;
  std::unique_ptr<protocol::Replica> replica;
  Prng prng{1};
  bool stepped = false;
  Timestamp stepped_at;
  const RunnerShared shared{options, now, phase, in_turn, replica, prng, stepped, stepped_at};
  RunnerStats stats;
  std::vector<absl::StatusOr<AppendReceipt>> results;
};

}  // namespace synod::testing
