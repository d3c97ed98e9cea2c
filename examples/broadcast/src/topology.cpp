#include "broadcast/src/topology.hpp"

#include <string>
#include <utility>

namespace broadcast {

Topology::Topology(TopologyOptions options)
    : options_(std::move(options)), network_(options_.switches) {}

absl::StatusOr<std::unique_ptr<Topology>> Topology::start(asio::io_context& io,
                                                          TopologyOptions options) {
  Config& config = options.config;
  config.transport = options.switches.transport;
  const std::array counts = {options.acceptors, options.proposers, options.learners,
                             options.clients};
  for (std::size_t i = 0; i < kRoles.size(); ++i) {
    if (counts[i] == 0) return absl::InvalidArgumentError("each role needs at least one process");
    if (config.lines[i].empty()) continue;
    config.lines[i].resize(1);
    config.lines[i][0].count = counts[i];
  }
  if (const std::string wrong = config.refusal(); !wrong.empty()) {
    return absl::InvalidArgumentError(wrong);
  }

  std::unique_ptr<Topology> topology(new Topology(options));
  for (Process each{Role::kClient, 1}; each.number <= options.clients; ++each.number) {
    topology->clients_.push_back(
        std::make_unique<Client>(io, each, config, topology->network_, ClientOptions{}));
    if (const absl::Status started = topology->clients_.back()->start(); !started.ok())
      return started;
  }
  for (const synod::Member& member : config.members())
    topology->add_member(io, Process::of(member.id));
  return topology;
}

void Topology::add_member(asio::io_context& io, const Process& process) {
  MemberOptions own;
  // No other process can be part of a network in memory.
  if (options_.switches.transport == "memory") own.founding_delay = synod::Duration::zero();
  if (process.role == Role::kLearner && options_.deliver) {
    own.deliver = [this, process](const Delivery& delivery) {
      for_each_value(delivery.lines, std::bind_front(std::ref(options_.deliver), process.number));
    };
  }
  members_.push_back(std::make_unique<Member>(io, process, options_.config, options_.switches,
                                              network_, std::move(own)));
  const auto ended = [this](const absl::Status& status) {
    if (!status.ok() && options_.fail) options_.fail(status);
  };
  members_.back()->start(ended, ended);
}

absl::Status Topology::submit(std::string_view value, std::uint64_t client) {
  if (client == 0 || client > clients_.size()) {
    return absl::InvalidArgumentError("there is no client " + std::to_string(client));
  }
  if (value.size() > kValueBytesMax || value.contains('\n')) {
    return absl::InvalidArgumentError("a value must have no newline, and at most " +
                                      std::to_string(kValueBytesMax) + " bytes");
  }
  clients_[client - 1]->submit(value);
  return absl::OkStatus();
}

void Topology::stop() {
  for (const auto& client : clients_) client->stop();
  for (const auto& member : members_) member->stop();
}

void Topology::report(std::function<void(const examples::Figures&)> done) {
  members_[options_.acceptors + options_.proposers]->report(std::move(done));
}

}  // namespace broadcast
