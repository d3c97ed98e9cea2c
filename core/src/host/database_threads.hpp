// The threads of a state on disk.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>

#include <asio/any_io_executor.hpp>

#include <synod/detail/disk_machine.hpp>

#include "host/job_pool.hpp"

namespace synod {

// One job writes, one syncs, and `readers` read at a time. A job counts as work of the node's
// strand. While the system gives a lane no thread, its jobs run on that strand, as all do in the
// simulator.
class DatabaseThreads final : public DatabaseLanes {
 public:
  // Without a `shared` pool, each lane has threads of its own.
  DatabaseThreads(asio::any_io_executor strand, std::size_t readers,
                  std::shared_ptr<JobPool> shared = nullptr);
  ~DatabaseThreads() override;

  void run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
           absl::AnyInvocable<void()> done) override;
  void answer(absl::AnyInvocable<void()> done) override;
  void halt() override;

 private:
  class Crew;
  using Pending = std::map<std::uint64_t, absl::AnyInvocable<void()>>;

  // Returns a function that calls `done`. That stays here, so that halt() can destroy it.
  [[nodiscard]] absl::AnyInvocable<void()> keep(absl::AnyInvocable<void()> done);
  // A lane's threads begin with its first job, and each job tries again for those that lack.
  void begin(Lane lane, absl::AnyInvocable<void()> work);

  asio::any_io_executor strand_;
  std::size_t readers_;
  std::shared_ptr<JobPool> shared_;
  std::uint64_t last_number_ = 0;
  std::shared_ptr<Pending> pending_ = std::make_shared<Pending>();  // On the strand only.
  std::array<std::unique_ptr<Crew>, 3> crews_;
};

}  // namespace synod
