// What a node does by itself, ten times a second.
#pragma once

#include <asio/steady_timer.hpp>

#include "store/node/huge_pages.hpp"
#include "store/node/node_backend.hpp"

namespace store {

class Upkeep {
 public:
  static constexpr std::chrono::milliseconds kTick{100};

  Upkeep(synod::Node<Store>& node, const AgreedClock& clock, Courier& courier, NodeBackend& backend,
         Server& server, const Options& options)
      : node_(node),
        clock_(clock),
        courier_(courier),
        backend_(backend),
        server_(server),
        options_(options),
        timer_(node.get_executor()) {}

  // `address` is where the node listens for clients.
  void start(std::string address);
  void stop();

 private:
  void await_tick();
  void on_note(std::uint64_t from, Note note);
  [[nodiscard]] Outlook outlook() const;
  void sweep();
  void bound_replay();
  void watch_leader();
  void watch_memory();

  synod::Node<Store>& node_;
  const AgreedClock& clock_;
  Courier& courier_;
  NodeBackend& backend_;
  Server& server_;
  const Options& options_;
  asio::steady_timer timer_;
  HugePages huge_pages_;
  std::string address_;
  synod::Duration without_leader_ = {};
  synod::Duration not_ready_ = {};
  std::uint64_t work_at_snapshot_ = 0;
  std::uint64_t work_at_tick_ = 0;
  bool is_sweeping_ = false;
  bool was_full_ = false;
  bool is_stopped_ = false;
};

}  // namespace store
