// File: multicast_communicator.hpp
//
// Carries messages over UDP multicast (IPv4). A node's address is the group at which it listens,
// such as "239.0.0.1:7000". Any number of nodes can share a group, and a message to several of them
// leaves as one datagram. A message that does not fit into a datagram travels in parts. Its
// receiver asks for a few parts at a time, and asks again for lost ones. docs/formats/multicast.md
// shows the bytes.
//
// Any program that can join a group can read and send messages, and on the loopback interface every
// user of the machine can. Any other interface needs MulticastOptions::allow_plain.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include <absl/status/status.h>

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/limits.hpp>
#include <synod/node_options.hpp>

namespace synod {

struct MulticastOptions {
  // The IPv4 address or the name of the interface. On the loopback interface, datagrams stay on
  // this machine. On any other, they stay on its local network.
  std::string interface = "127.0.0.1";
  // The largest datagram, from 1,200 to 65,000 bytes. 0: 65,000 on the loopback interface, and
  // otherwise 1,350, which an Ethernet frame carries whole.
  std::uint32_t datagram_bytes = 0;
  // frame_bytes_max bounds the size of a message. multicast() sets the node's own limits here.
  Limits limits = {};
  // Allows an interface other than loopback. Multicast has no TLS, so use a private network.
  bool allow_plain = false;
};

// Counters since the construction; they only grow.
struct MulticastStats {
  std::uint64_t datagrams_sent = 0;
  std::uint64_t datagrams_unsent = 0;  // The system refused them, for instance with a full buffer.
  std::uint64_t datagrams_received = 0;  // Also those for other nodes of the group.
  std::uint64_t damaged = 0;             // Not in this format, or with a wrong checksum.
  std::uint64_t strangers = 0;           // From a cluster with another name, or of another version.
  std::uint64_t frames_refused = 0;      // Longer than frame_bytes_max, sent or received.
  SYNOD_PRINTED(datagrams_sent, datagrams_unsent, datagrams_received, damaged, strangers,
                frames_refused);
};

// Call all functions on the strand. The constructor and listen() may also be called before anything
// runs on it. Destroy the object on the strand, or while nothing runs; the destructor never blocks.
class MulticastCommunicator final : public Communicator {
 public:
  MulticastCommunicator(Strand strand, std::string group, MulticastOptions options = {});
  ~MulticastCommunicator() override;
  MulticastCommunicator(const MulticastCommunicator&) = delete;
  MulticastCommunicator& operator=(const MulticastCommunicator&) = delete;

  // Joins the group. Call it before start(). kInvalidArgument: the group or an option is wrong.
  // kPermissionDenied: the interface needs MulticastOptions::allow_plain.
  // kUnavailable: the operating system refused. The status message gives the reason.
  [[nodiscard]] absl::Status listen();
  [[nodiscard]] const MulticastStats& stats() const;
  // For tools that watch a group: `watcher` gets every message for other nodes of this cluster,
  // with their ids. It misses a split message if one part is lost. Call this before start().
  using Watcher = std::function<void(const Received& received, std::span<const NodeId> to)>;
  void overhear(Watcher watcher);

  // Requires: listen() succeeded.
  void start(const LocalIdentity& self, Receiver& receiver) override;
  void belong(ClusterId cluster) override;
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override;
  void send(std::span<const Outgoing> turn) override;
  void reach(const std::vector<Member>& members) override;
  [[nodiscard]] std::string address_refusal(const std::string& address) const override;
  [[nodiscard]] bool shares_addresses() const override { return true; }
  void stop() override;

 private:
  class Implementation;
  std::shared_ptr<Implementation> implementation_;
};

// Uses multicast, and listens at `group`.
[[nodiscard]] CommunicatorFactory multicast(std::string group, MulticastOptions options = {});

}  // namespace synod
