// All servers, on one thread. Each call returns when its messages have arrived or are lost.
//
// The servers' clock runs only while a call waits and no server has anything to do. So the servers
// are silent between commands, and a slow disk or a busy machine causes no time-out.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include <asio/io_context.hpp>

#include "common/network.hpp"
#include "data_directory.hpp"
#include "proposer.hpp"
#include "server.hpp"

namespace console {

class Cluster {
 public:
  // `io` must not run out of work.
  Cluster(asio::io_context& io, const Settings& settings);

  void start(std::uint64_t servers);
  void crash(synod::NodeId id);
  void restart(synod::NodeId id);
  void reset() { directory_.begin_next_instance(); }
  // Runs the proposals at once, until all are decided or the time is over. Those of one server run
  // in turn. Requires: their servers are up.
  void decide(std::span<Proposal> proposals);
  // Unless the server has learned the value, it asks the servers that it can reach.
  void catch_up(Server& server);

  // 0 before the start.
  [[nodiscard]] std::uint64_t size() const { return disks_.size(); }
  // The servers that are up.
  [[nodiscard]] const std::map<synod::NodeId, Server>& servers() const { return servers_; }
  [[nodiscard]] Server& server(synod::NodeId id) { return servers_.at(id); }
  [[nodiscard]] std::uint64_t instance() const { return directory_.instance(); }
  [[nodiscard]] std::uint64_t syncs() const;
  [[nodiscard]] Links& links() { return stage_.links; }
  [[nodiscard]] Trace& trace() { return trace_; }
  [[nodiscard]] examples::Network& network() { return network_; }

 private:
  void boot(Disk& disk);
  void connect(Server& booted);
  [[nodiscard]] std::vector<synod::Member> running_members() const;
  void check_limits(std::uint64_t servers) const;
  void check_cluster_of(const Server& server);
  void run_until(synod::Duration limit, const std::function<bool()>& is_done);
  void tick();
  bool settle();

  asio::io_context& io_;
  const Settings& settings_;
  examples::Network network_;
  DataDirectory directory_;
  Trace trace_;
  Stage stage_;
  std::vector<Disk> disks_;
  synod::ClusterId identity_;
  std::map<synod::NodeId, Server> servers_;
};

}  // namespace console
