// File: communicator.hpp
//
// Carries messages between nodes, like datagrams: a communicator may lose, repeat, reorder and
// delay messages, but must never change or invent one. The node retransmits if necessary, so a
// communicator can be simple. One that derives from PacketCommunicator
// (synod/packet_communicator.hpp) only sends and receives bytes. docs/how-to/communicator.md shows
// how to write one; the contract test is synod/testing/communicator_contract.hpp.
#pragma once

#include <span>
#include <string>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/message.hpp>
#include <synod/network_status.hpp>
#include <synod/transit.hpp>
#include <synod/types.hpp>

namespace synod {

// The sender's identity, which every message carries.
struct LocalIdentity {
  ClusterId cluster;  // Until belong() names another.
  NodeId id;
  Incarnation incarnation;
  SYNOD_PRINTED(cluster, id, incarnation);
};

// An incoming message of a supported format. The node checks the sender's cluster. The
// communicator may also close a connection from another cluster, and drop its messages.
struct Received {
  NodeId from;
  Incarnation incarnation;
  Message message;
  ClusterId cluster = {};  // As the sender says.
  // Whether this node itself connected to `from` at the address that reach() gave. An incoming
  // connection does not prove which cluster the caller belongs to. No cluster is founded unless the
  // communicator sets this.
  bool reached = false;
  SYNOD_PRINTED(from, incarnation, message, cluster, reached);
};

// The node's side. Pass all available messages in one call: the node then handles them in one turn,
// and they share their writes and sends.
class Receiver {
 public:
  virtual ~Receiver() = default;
  // Takes the messages out of `received`. On the node's thread only, and never from inside send().
  virtual void receive(std::span<Received> received) = 0;
  // A problem with another node that an operator should know: which node refuses which, the
  // address, and what to do. Say each text at most once an hour.
  virtual void warn(std::string /*text*/) {}
  // The process of `node` seems to have ended: it closed its connection, and a new one failed. If
  // it led, the members elect another leader without waiting for a time-out. Optional, and only a
  // hint: a false report costs a few messages, or a change of leader if a quorum gets it at once.
  virtual void gone(NodeId /*node*/) {}
  // Optional. A node takes the echo of a beat as a sign that its earlier messages have arrived or
  // are lost. A communicator that lets beats overtake large messages should call in_transit() every
  // few tens of milliseconds while those move, or the node sends them again. As for receive(),
  // never call it from inside send(). If follows_transit() is false, keep all messages in order.
  [[nodiscard]] virtual bool follows_transit() const { return false; }
  virtual void in_transit(const Transit& /*transit*/) {}
  // Optional, and only for a node that rests. Report each change for the nodes that reach() lists;
  // reports of others are dropped. A wrong report is never unsafe, but a member that wrongly stays
  // kUnheard may lag until the next append. Without reports, the nodes keep sending beats while a
  // dead member lags, and wait one Tuning::quorum_timeout before they replace a dead leader.
  virtual void sees(NodeId /*node*/, Presence /*presence*/) {}
  // Optional, so that an old cluster and the one that was recovered from it do not both serve. A
  // communicator that refuses a caller of another cluster asks has_replaced(), and tells the caller
  // the answer. The caller's communicator passes it to met_stranger(), with the cluster that has
  // answered at the address of `node`. Never call these from inside send().
  [[nodiscard]] virtual bool has_replaced(ClusterId /*cluster*/) const { return false; }
  virtual void met_stranger(NodeId /*node*/, ClusterId /*cluster*/, bool /*is_successor*/) {}
};

// The node calls all methods on its own thread.
class Communicator {
 public:
  virtual ~Communicator() = default;
  // Called once, before anything else. `receiver` outlives stop().
  virtual void start(const LocalIdentity& self, Receiver& receiver) = 0;
  // The node knows the identity of its cluster: every later message carries `cluster`. Called once,
  // after start().
  virtual void belong(ClusterId cluster) = 0;
  // Sends each message to its receivers, and skips unknown ones. The node passes the messages of
  // a turn in one call, or two, so one system call per peer can be enough. Encode each message only
  // once. Must not call the Receiver.
  virtual void send(std::span<const Outgoing> turn) = 0;
  // The members that the node may want to talk to from now on, with their addresses; also those
  // that left but may still ask. A member may be listed several times, with different addresses:
  // try each. Called on every change.
  virtual void reach(const std::vector<Member>& members) = 0;
  // Explains why `address` is malformed; empty if it is well-formed.
  [[nodiscard]] virtual std::string address_refusal(const std::string& /*address*/) const {
    return {};
  }
  // Whether several nodes can listen at one address. If not, such a list of members is refused.
  [[nodiscard]] virtual bool shares_addresses() const { return false; }
  // Only a host of groups overrides it, for the node that holds its catalog.
  [[nodiscard]] virtual bool carries_groups() const { return false; }
  // For the node's status and metrics. The node may call this at any time.
  [[nodiscard]] virtual NetworkStatus status() const { return {}; }
  // After this call, the communicator neither sends nor delivers messages.
  virtual void stop() = 0;
  // Optional. A node that learns that its disk has lost votes takes a new incarnation, which every
  // later message must carry. Without become(), it stops voting until it is started again. The node
  // calls can_become() before start().
  [[nodiscard]] virtual bool can_become() const { return false; }
  virtual void become(Incarnation /*incarnation*/) {}
  // Optional. No message has come from `node` since a beat that left `silence` ago, which is at
  // least Tuning::quorum_timeout. The call repeats with each further beat, until a message comes.
  // A proxy or a NAT can cut a connection without ending it, so dial again, unless a large message
  // is moving. The peer may only pause: keep the old connection until the new one is up. Must not
  // call the Receiver.
  virtual void on_silence(NodeId /*node*/, Duration /*silence*/) {}
};

}  // namespace synod
