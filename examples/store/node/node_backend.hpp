// Runs the jobs of conversations on a synod::Node. Use it only on the node's executor.
#pragma once

#include <deque>
#include <map>

#include <asio/cancellation_signal.hpp>
#include <synod/admin_port.hpp>
#include <synod/node.hpp>

#include "store/node/agreed_clock.hpp"
#include "store/node/courier.hpp"
#include "store/node/group_commit.hpp"
#include "store/node/options.hpp"
#include "store/server/backend.hpp"

namespace store {

class NodeBackend final : public Backend {
 public:
  NodeBackend(synod::Node<Store>& node, const AgreedClock& clock, Courier& courier,
              const Options& options);
  // Call this regularly.
  void on_tick();
  void stop();
  [[nodiscard]] synod::AdminPort& admin() { return admin_; }

  void run(Job& job, Done<absl::StatusOr<Answer>> done) override;
  void abandon(Job& job) override;
  void append(Store::Entry entry, Done<absl::StatusOr<Answer>> done) override;
  [[nodiscard]] synod::StateVersion version() override;
  void inspect(std::function<void(const Store&)> look) override;
  void tell(std::uint64_t node, const Note& note) override {
    courier_.send(synod::NodeId(node), note);
  }
  void administer(const std::string& who, const std::string& line, Done<std::string> done) override;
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

  void release_early_jobs();
  void drop_abandoned_jobs();
  void append_job(Job& job, Done<absl::StatusOr<Answer>> done);
  void read(const Job& job, Done<absl::StatusOr<Answer>> done);
  void sweep_and_read(const Job& job, Done<absl::StatusOr<Answer>> done);

  synod::Node<Store>& node_;
  synod::Duration timeout_;
  std::uint64_t reply_bytes_max_;
  const AgreedClock& clock_;
  Courier& courier_;
  synod::AdminPort admin_;
  GroupCommit group_;
  std::deque<EarlyJob> early_jobs_;
  std::map<Job*, std::shared_ptr<asio::cancellation_signal>> appends_;  // Begun without a leader.
  synod::StateVersion version_ = 0;
  std::uint64_t seed_;
  std::size_t undelivered_bytes_ = 0;  // Replies to reads, on their way to the conversations.
  bool is_stopped_ = false;
};

}  // namespace store
