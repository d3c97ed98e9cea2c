// Chooses the node that Sentinel clients should use, and tells those who listen when it fails.
//
// Every node takes writes, but a node names another one if it can: many clients listen only to the
// Sentinel that they have asked, and a frozen node cannot tell them to leave it. The choice stays
// until that node fails, because an election does not end its service.
#pragma once

#include <map>

#include "store/server/backend.hpp"
#include "store/server/subscriptions.hpp"

namespace store {

// The cluster as this node sees it.
struct Outlook {
  std::uint64_t node = 0;
  std::uint64_t leader = 0;          // 0: none.
  std::string host = {}, port = {};  // As in Hello.
  bool is_serving = false;
  bool hears_quorum = false;
  std::map<std::uint64_t, bool> others = {};  // For each other member: whether it is connected.
};

class Sentinel {
 public:
  struct Peer {
    Hello hello = {};
    int silent_ticks = 0;
    bool is_named = false;  // By any node, since it last began to serve.
  };

  // A node has failed if it is silent for `patience_ticks`.
  Sentinel(Backend& backend, Subscriptions& subscriptions, std::string name, int patience_ticks)
      : backend_(backend),
        subscriptions_(subscriptions),
        name_(std::move(name)),
        patience_(std::max(patience_ticks, 2 * kLateTicks)) {}

  [[nodiscard]] const std::map<std::uint64_t, Peer>& peers() const { return peers_; }
  [[nodiscard]] bool is_alive(const Peer& peer) const { return peer.silent_ticks < patience_; }
  [[nodiscard]] bool serves(const Peer& peer) const {
    return is_alive(peer) && peer.hello.is_serving && !peer.hello.host.empty();
  }

  // For a client that asks. Null: this node.
  [[nodiscard]] const Hello* name_master();
  // Whether clients have been sent to any node since the last call. If this node is cut off, it
  // cannot know whether it was among them.
  [[nodiscard]] bool take_use() { return std::exchange(is_in_use_, false); }

  void on_hello(std::uint64_t from, Hello hello);
  // Call this ten times a second. Only ticks count as time, so a pause of this node fails no other.
  void on_tick(Outlook outlook);

 private:
  static constexpr int kLateTicks = 4;  // Two notes are missing.

  [[nodiscard]] std::uint64_t choose() const;
  void count_silence(std::uint64_t id, Peer& peer) const;
  void announce_failure(const Hello& failed);
  void say_hello();

  Backend& backend_;
  Subscriptions& subscriptions_;
  std::string name_;
  int patience_;
  Outlook outlook_;
  std::map<std::uint64_t, Peer> peers_;
  std::uint64_t master_ = 0;  // The last choice.
  bool is_named_ = false;     // This node has named itself, since it last began to serve.
  bool is_in_use_ = false;
  std::uint64_t ticks_ = 0;
};

}  // namespace store
