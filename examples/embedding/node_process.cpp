#include "node_process.hpp"

#include <unistd.h>

#include <cstdlib>
#include <future>
#include <iostream>
#include <map>
#include <thread>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/use_future.hpp>
#include <synod/node.hpp>
#include <synod/status.hpp>
#include <synod/tracer.hpp>

#include "board.hpp"
#include "file_storage.hpp"
#include "pipe_communicator.hpp"
#include "policy_voter.hpp"
#include "roll_call.hpp"

namespace board {
namespace {

using Node = synod::Node<Board>;

std::string path_of(synod::NodeId id, const Settings& settings) {
  return settings.directory + "/node-" + to_string(id);
}

synod::NodeOptions options_of(synod::NodeId id, const Settings& settings) {
  synod::NodeOptions options{.id = id, .cluster = "board"};
  for (std::uint64_t member = 1; member <= kNodes; ++member) {
    const synod::NodeId each(member);
    options.members.push_back({.id = each, .address = path_of(each, settings) + ".pipe"});
  }
  // The directory is new, so there is no older cluster that a founding could hide.
  options.founding_delay = {};
  options.found = synod::Found::kAutomatically;
  options.limits = pipe_limits();
  options.tuning.snapshot_every_bytes = 16 << 10;  // This keeps the file small.
  // Node 3 claims a licence that the other nodes do not know of.
  const Policy policy{.quota = 20, .licensed = {synod::NodeId(1), synod::NodeId(2), id}};
  options.voter = std::make_unique<PolicyVoter>(policy);
  return options;
}

synod::CommunicatorFactory pipes(const std::string& path, bool is_verbose) {
  auto open = [path](const synod::HostContext& host) {
    return PipeCommunicator::open(host.strand, path);
  };
  if (!is_verbose) return open;
  return synod::with_tracer(
      open, [](const synod::Traffic& traffic) { std::cerr << describe(traffic) + '\n'; });
}

synod::StorageFactory one_file(const std::string& directory) {
  return [directory](const synod::HostContext& host) {
    return FileStorage::open(host.runtime, directory);
  };
}

// The voters' reasons arrive with the error of the append.
std::string reasons_of(const absl::Status& status) {
  const synod::AppendError error = synod::append_error(status).value_or(synod::AppendError{});
  std::map<synod::NodeId, std::string> reasons;
  for (const auto& [voter, why] : PolicyVoter::abstentions(error)) {
    reasons[voter] = "abstains: node " + to_string(why.candidate) + " has no licence";
  }
  for (const auto& [voter, why] : PolicyVoter::nays(error)) {
    reasons[voter] = "refuses: " + why.reason;
  }
  std::string text;
  for (const auto& [voter, reason] : reasons) text += "; node " + to_string(voter) + " " + reason;
  return text.empty() ? ": " + std::string(status.message()) : text;
}

// By default a node repeats a refused campaign until the append's time-out.
struct UnlessRefused final : synod::RetryPolicy {
  synod::Duration pause(const synod::AppendError& error, std::uint32_t /*attempts*/,
                        synod::Prng& prng) override {
    if (error.abstentions.size() > kNodes / 2) return synod::Duration(-1);
    return prng.between(std::chrono::milliseconds(10), std::chrono::milliseconds(100));
  }
};

std::string post(Node& node, const std::string& text) {
  synod::AppendOptions options;
  options.retry = std::make_shared<UnlessRefused>();
  const auto number = node.async_append(Notice{text}, options, asio::use_future).get();
  return number.ok() ? "notice " + std::to_string(*number) : "failed" + reasons_of(number.status());
}

std::string show(Node& node) {
  const auto copy = [](const Board& board) { return board.shown; };
  const auto shown = node.async_read(copy, asio::use_future).get();
  if (!shown.ok()) return "failed: " + std::string(shown.status().message());
  std::string text;
  for (const std::string& notice : *shown) text += (text.empty() ? "\"" : ", \"") + notice + '"';
  return text;
}

std::string text_of(const RollCall::Roll& roll) {
  std::string text;
  for (const auto& [id, label] : roll) {
    text += (text.empty() ? "node " : ", node ") + to_string(id) + " (" + label + ")";
  }
  return text;
}

[[noreturn]] void give_up(const std::string& why) {
  std::cerr << "board: " + why + "\n";
  std::_Exit(EXIT_FAILURE);
}

}  // namespace

void run_node(std::uint64_t number, const Settings& settings) {
  const synod::NodeId id(number);
  const std::string path = path_of(id, settings);
  asio::io_context io;
  Node node(io, options_of(id, settings), pipes(path + ".pipe", settings.is_verbose),
            one_file(path));
  std::promise<std::string> heard;
  std::future<std::string> roll = heard.get_future();
  node.decorate<RollCall>(
      {.label = "process " + std::to_string(getpid()),
       .on_complete = [&heard](const auto& all) { heard.set_value(text_of(all)); }});

  const auto work = asio::make_work_guard(io);
  const std::jthread thread([&io] { io.run(); });
  const absl::Status started = node.async_start(asio::use_future).get();
  if (!started.ok()) give_up(std::string(started.message()));
  if (roll.wait_for(std::chrono::seconds(30)) != std::future_status::ready) {
    give_up("node " + to_string(id) + " does not hear the others: run with -v to see the messages");
  }
  std::cout << roll.get() << std::endl;
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << (line.empty() ? show(node) : post(node, line)) << std::endl;
  }
  std::_Exit(EXIT_SUCCESS);  // A node may end at any moment.
}

}  // namespace board
