// What a node does by itself, ten times a second.
#pragma once

#include <asio/steady_timer.hpp>

#include "store/node/node_backend.hpp"

namespace store {

class Upkeep {
 public:
  Upkeep(synod::Node<Store>& node, const AgreedClock& clock, NodeBackend& backend, Server& server,
         const Options& options)
      : node_(node),
        clock_(clock),
        backend_(backend),
        server_(server),
        options_(options),
        timer_(node.get_executor()) {}

  void start();
  void stop();

 private:
  void sweep();
  void bound_replay();
  void watch_leader();
  void watch_memory();

  synod::Node<Store>& node_;
  const AgreedClock& clock_;
  NodeBackend& backend_;
  Server& server_;
  const Options& options_;
  asio::steady_timer timer_;
  synod::Duration without_leader_ = {};
  synod::Duration not_ready_ = {};
  std::uint64_t work_at_snapshot_ = 0;
  std::uint64_t work_at_tick_ = 0;
  bool is_sweeping_ = false;
  bool was_full_ = false;
  bool is_stopped_ = false;
};

}  // namespace store
