// Nodes of one process on one thread, for the tests of this folder.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include <synod/decorations/delegation.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/node.hpp>

// An empty folder of the test that runs.
inline std::string fresh_folder() {
  std::string folder = ::testing::UnitTest::GetInstance()->current_test_info()->name();
  std::filesystem::remove_all(folder);
  std::filesystem::create_directory(folder);
  return folder;
}

template <class S>
class Nodes {
 public:
  using Node = synod::Node<S>;

  // The nodes 1 to `founders` found the cluster. Others join it.
  Nodes(std::uint64_t founders, std::string folder)
      : founders_(founders), folder_(std::move(folder)) {}
  Nodes(const Nodes&) = delete;
  Nodes& operator=(const Nodes&) = delete;

  // A test may replace these before it starts a node.
  std::function<void(synod::NodeOptions&)> adjust = [](synod::NodeOptions& /*options*/) {};
  std::function<void(Node&)> prepare = [](Node& /*node*/) {};
  std::function<synod::StorageFactory(const std::string&)> storage = [](const std::string& path) {
    return synod::journal(path);
  };
  using CommunicatorPtr = std::unique_ptr<synod::Communicator>;
  std::function<CommunicatorPtr(synod::NodeId, CommunicatorPtr)> wrap =
      [](synod::NodeId /*id*/, CommunicatorPtr inner) { return inner; };

  [[nodiscard]] synod::NodeOptions options(std::uint64_t id) const {
    synod::NodeOptions options{.id = synod::NodeId(id), .cluster = "test"};
    for (std::uint64_t each = 1; each <= founders_; ++each) {
      (id <= founders_ ? options.members : options.peers).push_back({.id = synod::NodeId(each)});
    }
    options.found_alone = founders_ == 1 && id == 1;
    options.founding_delay = synod::Duration::zero();
    options.tuning.append_timeout = std::chrono::minutes(1);
    adjust(options);
    return options;
  }
  [[nodiscard]] synod::CommunicatorFactory communicator() {
    return [this](const synod::HostContext& host) {
      return wrap(host.id, network_.connect(host.strand));
    };
  }
  void start(std::uint64_t id) {
    start(id, std::make_unique<Node>(io, options(id), communicator(),
                                     storage(folder_ + "/" + std::to_string(id))));
  }
  void start(std::uint64_t id, std::unique_ptr<Node> node) {
    node->template decorate<synod::Delegation>();
    prepare(*node);
    nodes_[id] = std::move(node);
    ASSERT_EQ(wait<absl::Status>([&](auto done) { at(id).async_start(done); }), absl::OkStatus());
  }
  void start_all() {
    for (std::uint64_t id = 1; id <= founders_; ++id) start(id);
  }
  void stop_all() {
    for (auto& each : nodes_) {
      (void)wait<absl::Status>([&](auto done) { each.second->async_shut_down(done); });
    }
    nodes_.clear();
  }

  Node& at(std::uint64_t id) { return *nodes_.at(id); }
  absl::StatusOr<typename S::Outcome> append(std::uint64_t id, const typename S::Entry& entry,
                                             const synod::AppendOptions& options = {}) {
    return wait<absl::StatusOr<typename S::Outcome>>(
        [&](auto done) { at(id).async_append(entry, options, done); });
  }
  S read(std::uint64_t id) {
    return wait<absl::StatusOr<S>>(
               [&](auto done) { at(id).async_read([](const S& state) { return state; }, done); })
        .value();
  }
  synod::SavedSnapshot take_snapshot(std::uint64_t id) {
    return wait<absl::StatusOr<synod::SavedSnapshot>>(
               [&](auto done) { at(id).async_take_snapshot(done); })
        .value();
  }

  template <class Result>
  Result wait(const std::function<void(std::function<void(Result)>)>& begin) {
    std::optional<Result> result;
    begin([&result](Result given) { result.emplace(std::move(given)); });
    run_until([&] { return result.has_value(); });
    return *std::move(result);
  }
  void run_until(const std::function<bool()>& is_done) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
    while (!is_done()) {
      if (std::chrono::steady_clock::now() > end) throw std::runtime_error("the nodes hang");
      io.restart();
      io.run_one_for(std::chrono::milliseconds(100));
    }
  }

  asio::io_context io;

 private:
  std::uint64_t founders_;
  std::string folder_;
  synod::InProcessNetwork network_;
  std::map<std::uint64_t, std::unique_ptr<Node>> nodes_;
};
