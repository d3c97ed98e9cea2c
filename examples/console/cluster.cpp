#include "cluster.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <string>
#include <utility>

#include <absl/strings/str_cat.h>

#include "errors.hpp"

namespace console {
namespace {

constexpr std::chrono::milliseconds kTick(1);

// Raises the limit as far as the system allows.
bool may_open_files(std::uint64_t count) {
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= count) return true;
  limit.rlim_cur = count;
  return setrlimit(RLIMIT_NOFILE, &limit) == 0;
}

}  // namespace

Cluster::Cluster(asio::io_context& io, const Settings& settings)
    : io_(io),
      settings_(settings),
      network_(settings.switches),
      directory_(settings.switches.data_dir),
      trace_(settings, directory_.instance()),
      stage_{settings, directory_.instance(), trace_} {}

// --- Lives ---------------------------------------------------------------------------------------

void Cluster::start(std::uint64_t servers) {
  check_limits(servers);
  disks_ = directory_.open(servers);
  for (Disk& disk : disks_) boot(disk);
  for (const auto& [id, server] : servers_) trace_.draw(Happening::kStarts, id, "starts");
  if (directory_.is_new()) return;
  for (auto& [id, server] : servers_) {
    if (!server.learned()) server.ask_around();
  }
  settle();
}

void Cluster::check_limits(std::uint64_t servers) const {
  if (settings_.is_tcp() && settings_.base_port + servers > 65535) {
    throw Mistake("there are too few ports above --base-port. Start fewer servers.");
  }
  // This process holds both ends of each connection.
  if (may_open_files(64 + servers * (8 + (settings_.is_tcp() ? servers : 0)))) return;
  throw Mistake("the limit of open files is too low. Start fewer servers, or raise `ulimit -n`.");
}

void Cluster::check_cluster_of(const Server& server) {
  const synod::ReplicaView view = server.view();
  if (identity_ == synod::ClusterId()) identity_ = view.cluster_id;
  if (view.cluster_id == identity_ && view.cluster && view.cluster->members.size() == size())
    return;
  throw CannotRun(settings_.switches.data_dir +
                  " holds disks of different clusters. Use another --data-dir");
}

void Cluster::boot(Disk& disk) {
  const synod::Strand strand(io_.get_executor());
  auto communicator = network_.connect(strand, settings_.address_of(disk.owner()));
  if (!communicator.ok()) {
    throw CannotRun(absl::StrCat(communicator.status().message(), ". Use another --base-port",
                                 settings_.is_tcp() ? "" : " or --interface"));
  }
  Server& booted =
      servers_.try_emplace(disk.owner(), stage_, disk, *std::move(communicator)).first->second;
  check_cluster_of(booted);
  connect(booted);
}

// The new server calls the others before they know of it. So no pair opens two connections.
void Cluster::connect(Server& booted) {
  const std::uint64_t ends = network_.connections_opened() + 2 * (servers_.size() - 1);
  booted.reach(running_members());
  run_until(std::chrono::seconds(1),
            [&] { return !settings_.is_tcp() || network_.connections_opened() >= ends; });
  for (auto& [id, server] : servers_) server.reach(running_members());
}

std::vector<synod::Member> Cluster::running_members() const {
  std::vector<synod::Member> members;
  for (const auto& [id, server] : servers_) {
    members.push_back({.id = id, .address = settings_.address_of(id)});
  }
  return members;
}

void Cluster::crash(synod::NodeId id) {
  servers_.erase(id);
  for (auto& [other, server] : servers_) server.reach(running_members());
  io_.poll();  // The others see their connections end.
  trace_.says(Happening::kCrashes, id, "Server " + name_of(id) + " crashed.");
}

void Cluster::restart(synod::NodeId id) {
  boot(disks_.at(id.value() - 1));
  trace_.says(Happening::kStarts, id, "Server " + name_of(id) + " restarted from its disk.");
  catch_up(server(id));
}

std::uint64_t Cluster::syncs() const {
  std::uint64_t sum = 0;
  for (const Disk& disk : disks_) sum += disk.syncs();
  return sum;
}

// --- Work ----------------------------------------------------------------------------------------

void Cluster::decide(std::span<Proposal> proposals) {
  stage_.now = stage_.now.after(kTick);  // A replica pauses briefly after a failed campaign.
  std::vector<Proposal*> waiting;
  for (Proposal& proposal : proposals) waiting.push_back(&proposal);
  std::map<synod::NodeId, Proposer> running;
  // In a race the servers begin in a random order, a few messages apart.
  const auto begin_one = [&] {
    const auto next = waiting.begin() + std::ptrdiff_t(stage_.prng.below(waiting.size()));
    const synod::NodeId id = (*next)->server;
    if (running.try_emplace(id, stage_, server(id), **next).second) waiting.erase(next);
  };
  run_until(settings_.timeout, [&] {
    while (!waiting.empty() && (running.empty() || stage_.prng.chance(0.5))) begin_one();
    for (auto each = running.begin(); each != running.end();) {
      each = each->second.advance() ? running.erase(each) : std::next(each);
    }
    return waiting.empty() && running.empty();
  });
  for (const auto& [id, proposer] : running) server(id).step_down();
  settle();
  trace_.wording().forget_proposals();
}

void Cluster::catch_up(Server& server) {
  const synod::Timestamp end = stage_.now.after(settings_.timeout);
  while (!server.learned() && stage_.now < end) {
    server.ask_around();
    if (settle()) return;
  }
}

// Waits for the messages that are on their way. Returns false if some were lost.
bool Cluster::settle() {
  // A lost message leaves no sign, and a duplicate comes unannounced. With faults, only time tells.
  const bool has_faults = settings_.has_faults();
  const synod::Duration silence =
      settings_.longest_delay() + std::chrono::milliseconds(has_faults ? 20 : 1000);
  std::uint64_t departures = links().departures();
  synod::Timestamp last_departure = stage_.now;
  run_until(settings_.timeout + 4 * silence, [&] {
    if (departures != links().departures()) last_departure = stage_.now;
    departures = links().departures();
    return (links().is_idle() && !has_faults) || stage_.now.since(last_departure) > silence;
  });
  return !links().write_off();
}

// --- Time ----------------------------------------------------------------------------------------

void Cluster::run_until(synod::Duration limit, const std::function<bool()>& is_done) {
  const synod::Timestamp end = stage_.now.after(limit);
  auto next_tick = std::chrono::steady_clock::now() + kTick;
  while (!is_done() && stage_.now < end) {
    if (io_.poll_one() > 0 || io_.run_one_until(next_tick) > 0) continue;
    next_tick = std::max(next_tick + kTick, std::chrono::steady_clock::now());
    tick();
  }
}

void Cluster::tick() {
  stage_.now = stage_.now.after(kTick);
  for (auto& [id, server] : servers_) server.tick();
}

}  // namespace console
