// The threads of a state on disk.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>

#include <asio/any_io_executor.hpp>
#include <asio/thread_pool.hpp>

#include <synod/detail/disk_machine.hpp>

namespace synod {

// One thread writes, one syncs, and `readers` read. A job counts as work of the node's strand.
class DatabaseThreads final : public DatabaseLanes {
 public:
  DatabaseThreads(asio::any_io_executor strand, std::size_t readers)
      : strand_(std::move(strand)), readers_(readers) {}

  void run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
           absl::AnyInvocable<void()> done) override;
  void answer(absl::AnyInvocable<void()> done) override;
  void halt() override;

 private:
  using Pending = std::map<std::uint64_t, absl::AnyInvocable<void()>>;

  // Returns a function that calls `done`. That stays here, so that halt() can destroy it.
  [[nodiscard]] absl::AnyInvocable<void()> keep(absl::AnyInvocable<void()> done);
  // A lane's threads begin with its first job.
  [[nodiscard]] asio::thread_pool& pool(Lane lane);

  asio::any_io_executor strand_;
  std::size_t readers_;
  std::uint64_t last_number_ = 0;
  std::shared_ptr<Pending> pending_ = std::make_shared<Pending>();  // On the strand only.
  std::array<std::optional<asio::thread_pool>, 3> pools_;
};

}  // namespace synod
