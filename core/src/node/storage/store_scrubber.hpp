// Paces the checks of a node's database.
#pragma once

#include <cstdint>
#include <memory>

#include <synod/detail/state_store.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// The store itself acts on what a step finds. A pause ends in the first turn after its time, which
// the journal's Scrubber causes, also at rest.
class StoreScrubber {
 public:
  StoreScrubber(const RunnerShared& shared, StorageDriver& driver)
      : shared_(shared), driver_(driver) {}
  StoreScrubber(const StoreScrubber&) = delete;
  StoreScrubber& operator=(const StoreScrubber&) = delete;

  [[nodiscard]] Timestamp deadline() const {
    return phase_ == Phase::kBetweenSteps ? step_at_ : Timestamp::max();
  }
  void run_timers(StoreLife& store);

 private:
  enum class Phase { kPausing, kStepping, kBetweenSteps };

  void on_step_done(std::uint64_t bytes);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  // Completions hold it weakly.
  Phase phase_ = Phase::kPausing;
  Timestamp step_at_;
};

}  // namespace synod
