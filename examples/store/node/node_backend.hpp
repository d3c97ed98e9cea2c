// Runs the jobs of conversations on a synod::Node. Use it only on the node's executor.
#pragma once

#include <deque>

#include <asio/steady_timer.hpp>
#include <synod/admin_port.hpp>
#include <synod/node.hpp>

#include "store/node/agreed_clock.hpp"
#include "store/server/backend.hpp"

namespace store {

class NodeBackend final : public Backend {
 public:
  // Make it before the node starts. `timeout` applies to each job.
  NodeBackend(synod::Node<Store>& node, synod::Duration timeout);
  void stop();

  void run(Job& job, Done<absl::StatusOr<Answer>> done) override;
  void inspect(std::function<void(const Store&)> look) override;
  void administer(const std::string& line, Done<std::string> done) override;
  void open_session(Done<absl::StatusOr<synod::SessionId>> done) override;
  void end_session(synod::SessionId session, Done<absl::Status> done) override;
  [[nodiscard]] Overview overview() const override;

 private:
  // A job that came before the node knew the time.
  struct EarlyJob {
    Job& job;
    Done<absl::StatusOr<Answer>> done;
    std::chrono::steady_clock::time_point deadline;
  };

  void append(const Job& job, Done<absl::StatusOr<Answer>> done);
  void read(const Job& job, Done<absl::StatusOr<Answer>> done);
  void tick();
  void release_early_jobs();
  void sweep();

  synod::Node<Store>& node_;
  synod::Duration timeout_;
  AgreedClock& clock_;
  synod::AdminPort admin_;
  asio::steady_timer timer_;
  std::deque<EarlyJob> early_jobs_;
  std::uint64_t seed_;
  std::size_t undelivered_bytes_ = 0;  // Replies to reads, on their way to the conversations.
  bool is_sweeping_ = false;
  bool is_stopped_ = false;
};

}  // namespace store
