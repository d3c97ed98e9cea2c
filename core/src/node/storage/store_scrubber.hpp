// Paces the checks of a node's database.
#pragma once

#include <cstdint>

#include <synod/detail/lifetime.hpp>
#include <synod/detail/state_store.hpp>

#include "node/shared/runner_shared.hpp"
#include "node/storage/scrub_loop.hpp"
#include "node/storage/storage_driver.hpp"

namespace synod {

// The store itself acts on what a step finds. A pause ends in the first turn after its time, which
// the journal's Scrubber causes, also at rest.
class StoreScrubber {
 public:
  StoreScrubber(const RunnerShared& shared, StorageDriver& driver, StateStore* store)
      : shared_(shared), driver_(driver), store_(store) {
    loop_.set_step_at(Timestamp());
  }
  StoreScrubber(const StoreScrubber&) = delete;
  StoreScrubber& operator=(const StoreScrubber&) = delete;

  [[nodiscard]] Timestamp deadline() const {
    return is_in_pass_ ? loop_.step_at() : Timestamp::max();
  }
  void run_timers();

 private:
  void on_step_done(std::uint64_t bytes);

  const RunnerShared& shared_;
  StorageDriver& driver_;
  StateStore* store_;  // Null for a state in memory.
  Lifetime lifetime_;
  ScrubLoop loop_{shared_.options.replica};
  bool is_in_pass_ = false;
};

}  // namespace synod
