// File: in_process_cluster.hpp
//
// A whole cluster for a unit test, without sockets or files. Link synod::serve.
//
//   synod::InProcessCluster<Counter> cluster;
//   EXPECT_EQ(cluster.append(5).value(), 5);
//   EXPECT_EQ(cluster.read([](const Counter& counter) { return counter.value; }).value(), 5);
//
// Its nodes are real, and so is their clock. To search for faults with repeatable seeds, use
// synod/simulation/check.hpp.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <absl/status/status.h>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>

#include <synod/decorations/recommended.hpp>
#include <synod/fault_injector.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/node.hpp>

namespace synod {

// What an InProcessCluster makes one node from.
struct InProcessParts {
  NodeOptions options;                // With the node's id and the members.
  CommunicatorFactory communicator;   // You may wrap it, for instance by with_faults().
  StorageFactory storage = memory();  // With a journal, a node keeps its data across stop().
  DecorationList decorations = recommended_decorations();  // The node's decorations.
};

// The options of an InProcessCluster. Its functions run at each start of each node.
template <class S>
struct InProcessClusterOptions {
  std::uint64_t nodes = 3;                                      // They have the ids 1, 2, 3, ….
  std::function<void(InProcessParts& parts)> adjust = nullptr;  // Before the node is made.
  std::function<void(Node<S>& node)> before_start = nullptr;    // As in ServeHooks.
};

// Nodes with a state in memory, which share one thread of their own. Use it from one other thread,
// because its calls block. A call that waits for the cluster gives up after a minute. An id that
// the cluster does not have aborts the program (SYNOD_CHECK).
template <class S>
class InProcessCluster {
 public:
  // Starts the nodes, founds the cluster, and waits until all vote. For a state whose constructor
  // takes arguments, pass synod::arguments(…).
  template <class... Values>
  explicit InProcessCluster(InProcessClusterOptions<S> options = {},
                            StateArguments<Values...> values = {})
      : options_(std::move(options)),
        make_([this, values](InProcessParts& parts) {
          return std::make_unique<Node<S>>(thread_, std::move(parts.options),
                                           std::move(parts.communicator), std::move(parts.storage),
                                           values);
        }),
        is_cut_off_(options_.nodes),
        nodes_(options_.nodes),
        status_(found()) {}
  // Shuts the nodes down.
  ~InProcessCluster() {
    for (std::uint64_t id = 1; id <= nodes_.size(); ++id) stop(id);
  }
  InProcessCluster(const InProcessCluster&) = delete;
  InProcessCluster& operator=(const InProcessCluster&) = delete;

  // Why the constructor has failed, if it has. append(), read() and ask() then return the same.
  [[nodiscard]] const absl::Status& status() const { return status_; }
  // Requires: the node runs. Call it with asio::use_future.
  [[nodiscard]] Node<S>& node(std::uint64_t id) {
    SYNOD_CHECK(nodes_[place_of(id)] != nullptr, "This node of the InProcessCluster is stopped.");
    return *nodes_[place_of(id)];
  }

  // As Node::async_append(), at the first node that runs and is not cut off.
  template <class Request>
  auto append(const Request& request, const AppendOptions& options = {}) {
    return at_any_node(
        [&](Node<S>& any) { return any.async_append(request, options, asio::use_future); });
  }
  // As Node::async_read(), at the same node. The read is linearizable.
  template <ReaderFor<S> Function>
  auto read(const Function& function) {
    return at_any_node([&](Node<S>& any) { return any.async_read(function, asio::use_future); });
  }
  // As Node::async_ask(), at the same node. The answer is linearizable.
  template <class State = S, QueryFor<State> Query = State::Query>
  auto ask(const Query& query) {
    return at_any_node(
        [&](Node<S>& any) { return any.async_ask(query, ReadOptions(), asio::use_future); });
  }
  // Waits until a node leads that is not cut off, and returns its id; 0 if none does.
  [[nodiscard]] std::uint64_t leader() {
    std::uint64_t id = 0;
    const auto next_leads = [&] {
      id = id % nodes_.size() + 1;
      return is_reachable(id) && status_of(id).leader.is_self();
    };
    return status_.ok() && wait_until(next_leads) ? id : 0;
  }

  // Shuts the node down and destroys it, unless it is stopped already.
  void stop(std::uint64_t id) {
    if (nodes_[place_of(id)] == nullptr) return;
    node(id).async_shut_down(asio::use_future).get().IgnoreError();
    nodes_[place_of(id)] = nullptr;
  }
  // Starts the node anew, and waits until it votes. With memory() it has lost its data, so it needs
  // a quorum of the other nodes for that.
  absl::Status start(std::uint64_t id) {
    stop(id);
    const absl::Status started = launch(id);
    return started.ok() ? wait_until_voting(id) : started;
  }
  // Drops all messages from and to the node, until reconnect().
  void cut_off(std::uint64_t id) { is_cut_off_[place_of(id)] = true; }
  // Lets the node's messages pass again.
  void reconnect(std::uint64_t id) { is_cut_off_[place_of(id)] = false; }

 private:
  [[nodiscard]] std::size_t place_of(std::uint64_t id) const {
    SYNOD_CHECK(id >= 1 && id <= nodes_.size(), "The InProcessCluster has no node with this id.");
    return id - 1;
  }
  [[nodiscard]] bool is_reachable(std::uint64_t id) const {
    return nodes_[place_of(id)] != nullptr && !is_cut_off_[place_of(id)];
  }
  NodeStatus status_of(std::uint64_t id) { return node(id).async_status(asio::use_future).get(); }

  // A founding without a command would print a warning at each node.
  absl::Status found() {
    if (nodes_.empty()) return absl::InvalidArgumentError("a cluster needs at least one node");
    absl::Status status;
    for (std::uint64_t id = 1; id <= nodes_.size() && status.ok(); ++id) status = launch(id);
    if (status.ok() && status_of(1).cluster_id == ClusterId())
      status = node(1).async_found(asio::use_future).get().status();
    for (std::uint64_t id = 1; id <= nodes_.size() && status.ok(); ++id)
      status = wait_until_voting(id);
    return status;
  }

  absl::Status launch(std::uint64_t id) {
    InProcessParts parts{.options = {.id = NodeId(id),
                                     .cluster = "test",
                                     .found_alone = nodes_.size() == 1,
                                     .founding_delay = Duration::zero(),
                                     .found = Found::kOnCommand},
                         .communicator = communicator_of(id)};
    for (std::uint64_t each = 1; each <= nodes_.size(); ++each)
      parts.options.members.push_back({.id = NodeId(each)});
    if (options_.adjust) options_.adjust(parts);
    nodes_[place_of(id)] = make_(parts);
    decorate_with(node(id), std::move(parts.decorations));
    if (options_.before_start) options_.before_start(node(id));
    return node(id).async_start(asio::use_future).get();
  }

  CommunicatorFactory communicator_of(std::uint64_t id) {
    const auto is_cut = [this, id](NodeId from) {
      return is_cut_off_[id - 1] || is_cut_off_[from.value() - 1];
    };
    return with_faults([this](const HostContext& host) { return network_.connect(host.strand); },
                       {.is_cut = is_cut});
  }

  absl::Status wait_until_voting(std::uint64_t id) {
    if (wait_until([&] { return status_of(id).participation == Participation::kActive; }))
      return absl::OkStatus();
    return absl::DeadlineExceededError("node " + std::to_string(id) +
                                       " does not vote: " + status_of(id).participation_detail);
  }

  static bool wait_until(const std::function<bool()>& holds) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!holds()) {
      if (std::chrono::steady_clock::now() > end) return false;
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
  }

  template <class Call>
  auto at_any_node(const Call& call) -> decltype(call(std::declval<Node<S>&>()).get()) {
    if (!status_.ok()) return status_;
    for (std::uint64_t id = 1; id <= nodes_.size(); ++id) {
      if (is_reachable(id)) return call(node(id)).get();
    }
    return absl::UnavailableError("all nodes are stopped or cut off");
  }

  InProcessClusterOptions<S> options_;
  std::function<std::unique_ptr<Node<S>>(InProcessParts&)> make_;
  InProcessNetwork network_;
  std::vector<std::atomic<bool>> is_cut_off_;
  asio::thread_pool thread_{1};
  std::vector<std::unique_ptr<Node<S>>> nodes_;  // Null: stopped.
  absl::Status status_;
};

}  // namespace synod
