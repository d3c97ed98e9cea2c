// File: communicator.hpp
//
// Carries messages between nodes, like datagrams: a communicator may lose, repeat, reorder and
// delay messages, but must never change or invent one. The node repeats what matters, so a
// communicator is short. docs/how-to/communicator.md shows how to write one; the contract test is
// synod/testing/communicator_contract.hpp.
#pragma once

#include <span>
#include <string>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/message.hpp>
#include <synod/types.hpp>

namespace synod {

// The sender's identity, which every message carries.
struct LocalIdentity {
  ClusterId cluster;  // Until belong() names another.
  NodeId id;
  Incarnation incarnation;
};

// A message that came in, of the same format version. The node judges whether its sender belongs to
// the same cluster; a communicator may close a connection for it, and drop what came over it.
struct Received {
  NodeId from;
  Incarnation incarnation;
  Message message;
  ClusterId cluster;  // As the sender says.
  // Whether this node itself connected to `from` at the address that reach() gave. An incoming
  // connection does not prove which cluster the caller belongs to.
  bool reached = false;
};

// The node's side. All that is at hand should come in one call: it makes one turn of the node, with
// one write and one sending.
class Receiver {
 public:
  virtual ~Receiver() = default;
  // Takes the messages out of `received`. On the node's thread only, and never from inside send().
  virtual void receive(std::span<Received> received) = 0;
  // A problem with another node that an operator should know: which node refuses which, the
  // address, and what to do. Say each text once.
  virtual void warn(std::string /*text*/) {}
  // The process of `node` seems to have ended: it closed its connection, and a new one failed. If
  // it led, the members elect another leader without waiting for a time-out. Optional, and only a
  // hint: a false report costs a few messages, or a change of leader if a quorum gets it at once.
  virtual void gone(NodeId /*node*/) {}
};

// Everything is called on the node's thread.
class Communicator {
 public:
  virtual ~Communicator() = default;
  // Called once, before anything else. `receiver` outlives stop().
  virtual void start(const LocalIdentity& self, Receiver& receiver) = 0;
  // The node knows the identity of its cluster: every later message carries `cluster`. Called once,
  // after start().
  virtual void belong(ClusterId cluster) = 0;
  // Sends each message to each of its receivers: everything that one turn of the node has to say,
  // so that what goes to one peer can leave with one system call. Encode a message once for all its
  // receivers. A receiver that is not known is passed over. Must not call the receiver.
  virtual void send(std::span<const Outgoing> turn) = 0;
  // The members that the node may want to talk to from now on, with their addresses; also those
  // that left but may still ask. A member may be listed several times, with different addresses:
  // try each. Called on every change.
  virtual void reach(const std::vector<Member>& members) = 0;
  // Why no node could be called at `address`, for a person; empty if its form is right.
  [[nodiscard]] virtual std::string address_refusal(const std::string& /*address*/) const {
    return {};
  }
  // Whether several nodes can listen at one address. If not, such a list of members is refused.
  [[nodiscard]] virtual bool shares_addresses() const { return false; }
  // Nothing is received after it, nothing more is sent.
  virtual void stop() = 0;
};

}  // namespace synod
