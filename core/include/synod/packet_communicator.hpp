// File: packet_communicator.hpp
//
// The base of a communicator that only sends and receives bytes. It does the rest of what a
// Communicator must do. docs/how-to/communicator.md writes one.
//
// A packet is the sender's address, with its length as a var-int, and then one frame. A sender
// counts as reached if that address is one that this node lists for it. So all nodes must spell an
// address alike, and no two nodes that can reach a third may have the same one.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <asio/post.hpp>

#include <synod/asio_runtime.hpp>
#include <synod/communicator.hpp>
#include <synod/detail/lifetime.hpp>
#include <synod/limits.hpp>
#include <synod/text.hpp>
#include <synod/wire.hpp>

namespace synod {

// Override send_packet(), and call deliver() for each packet that arrives. Begin to receive in your
// constructor, and end it in your destructor, which the node calls on its strand.
class PacketCommunicator : public Communicator {
 public:
  // `strand` and `limits` are those of the HostContext. The other nodes send to `address`.
  PacketCommunicator(Strand strand, std::string address, const Limits& limits = {})
      : strand_(std::move(strand)), address_(std::move(address)), limits_(limits) {}

  void start(const LocalIdentity& self, Receiver& receiver) final {
    name_ = self.cluster;
    self_ = {self.cluster, self.id, self.incarnation};
    receiver_ = &receiver;
  }
  void belong(ClusterId cluster) final { self_.cluster = cluster; }
  [[nodiscard]] bool can_become() const final { return true; }
  void become(Incarnation incarnation) final { self_.incarnation = incarnation; }
  void reach(const std::vector<Member>& members) final { members_ = members; }
  void send(std::span<const Outgoing> turn) final {
    if (receiver_ == nullptr) return;
    for (const Outgoing& outgoing : turn) {
      Bytes packet;
      ByteWriter(packet).text(address_);
      encode_frame(self_, outgoing.message, packet);
      for (const NodeId node : outgoing.to) send_to_node(node, packet);
    }
  }
  void on_silence(NodeId node, Duration silence) final {
    for (const Member& member : members_) {
      if (member.id == node && !member.address.empty()) tell_of_silence(member.address, silence);
    }
  }
  void stop() final { receiver_ = nullptr; }
  [[nodiscard]] NetworkStatus status() const override {
    NetworkStatus status;
    status.listens_at = address_;
    const std::lock_guard lock(mutex_);
    status.messages_dropped = inbox_dropped_;
    return status;
  }

 protected:
  // Sends one packet, whole or not at all, on the node's strand. It must not block: drop the packet
  // instead, and the node repeats it. An exception drops it too, and the node warns of it once.
  virtual void send_packet(const std::string& address, std::span<const std::byte> packet) = 0;
  // Optional, for a transport with connections: Communicator::on_silence() for the node at
  // `address`. It must not block. The node warns once of an exception.
  virtual void on_silence_at(const std::string& /*address*/, Duration /*silence*/) {}

  // Wraps a handler that runs on the node's strand, so that it does nothing once this is destroyed.
  template <class Handler>
  [[nodiscard]] auto while_alive(Handler handler) const {
    return lifetime_.guard(std::move(handler));
  }
  // Hands a packet to the node, from any thread. It drops bytes that are no sound packet, and
  // packets beyond four times Limits::frame_bytes_max that wait for the node. It also drops a
  // packet whose frame is longer than that limit, and warns of the first one.
  void deliver(std::span<const std::byte> packet) {
    ByteReader in(packet);
    std::string address(in.text(kAddressBytesMax));
    const std::span<const std::byte> bytes = in.raw(in.left());
    auto frame = decode_frame(nullptr, bytes, limits_);
    if (!frame.ok()) return warn_if_too_long(bytes);
    auto& [sender, message] = *frame;
    const std::lock_guard lock(mutex_);
    if (inbox_.bytes > std::uint64_t{4} * limits_.frame_bytes_max) {
      ++inbox_dropped_;
      return;
    }
    if (inbox_.messages.empty()) asio::post(strand_, while_alive([this] { empty_inbox(); }));
    inbox_.messages.push_back(
        {sender.from, sender.incarnation, std::move(message), sender.cluster});
    inbox_.addresses.push_back(std::move(address));
    inbox_.bytes += packet.size();
  }
  // Optional, from any thread: the process at `address` has closed its connection, and a new one
  // has failed. See Receiver::gone().
  void report_gone(std::string address) {
    asio::post(strand_, while_alive([this, address = std::move(address)] {
                 const auto member = std::ranges::find(members_, address, &Member::address);
                 if (receiver_ != nullptr && member != members_.end()) receiver_->gone(member->id);
               }));
  }

 private:
  static constexpr std::size_t kAddressBytesMax = 1024;
  static constexpr std::size_t kWarningsMax = 256;

  struct Inbox {
    std::vector<Received> messages;
    std::vector<std::string> addresses;  // Of their senders.
    std::uint64_t bytes = 0;
  };

  void send_to_node(NodeId node, const Bytes& packet) {
    const auto caller = callers_.find(node);
    if (caller != callers_.end() && !is_listed(node, caller->second))
      send_to_address(caller->second, packet);
    for (const Member& member : members_) {
      if (member.id == node && !member.address.empty()) send_to_address(member.address, packet);
    }
  }
  void send_to_address(const std::string& address, const Bytes& packet) {
    try {
      send_packet(address, packet);
    } catch (const std::exception& failure) {
      warn_once("cannot send to " + quote_text(address) + ": " + failure.what());
    } catch (...) {
      warn_once("cannot send to " + quote_text(address));
    }
  }
  void tell_of_silence(const std::string& address, Duration silence) {
    try {
      on_silence_at(address, silence);
    } catch (const std::exception& failure) {
      warn_once("cannot dial " + quote_text(address) + " again: " + failure.what());
    } catch (...) {
      warn_once("cannot dial " + quote_text(address) + " again");
    }
  }

  void empty_inbox() {
    std::unique_lock lock(mutex_);
    Inbox taken = std::exchange(inbox_, {});
    lock.unlock();
    if (receiver_ == nullptr) return;
    for (std::size_t i = 0; i < taken.messages.size(); ++i) {
      Received& received = taken.messages[i];
      received.reached = is_listed(received.from, taken.addresses[i]);
      received.reached ? (void)callers_.erase(received.from)
                       : note_caller(received, taken.addresses[i]);
    }
    receiver_->receive(taken.messages);
  }
  [[nodiscard]] bool is_listed(NodeId node, const std::string& address) const {
    return std::ranges::any_of(
        members_, [&](const Member& each) { return each.id == node && each.address == address; });
  }
  // A node that joins needs answers before it is listed. So does a member that has joined or moved
  // while this node was away.
  void note_caller(const Received& received, const std::string& address) {
    const bool has_no_cluster = self_.cluster == name_;
    if (!has_no_cluster && received.cluster != self_.cluster && received.cluster != name_) return;
    if (callers_.size() >= limits_.members_max) callers_.erase(callers_.begin());
    callers_[received.from] = address;
    const auto listed = std::ranges::find(members_, received.from, &Member::id);
    if (!has_no_cluster || listed == members_.end()) return;
    warn_once("node " + to_string(received.from) + " says that its address is " +
              quote_text(address) + ", but this node lists it at " + quote_text(listed->address) +
              ". It does not count for a founding until both are spelled alike");
  }
  // Any thread may call it.
  void warn_if_too_long(std::span<const std::byte> frame) {
    std::size_t size = 0;
    if (peek_frame(frame, limits_, size) != FrameStatus::kTooLong) return;
    const std::lock_guard lock(mutex_);
    if (std::exchange(has_met_long_frame_, true)) return;
    asio::post(strand_, while_alive([this] {
                 warn_once("a message was longer than Limits::frame_bytes_max, " +
                           std::to_string(limits_.frame_bytes_max) +
                           " bytes: raise that limit at all nodes, and pass the node's limits to "
                           "its PacketCommunicator");
               }));
  }
  // Later, because send() must not call the receiver.
  void warn_once(std::string text) {
    if (warnings_.size() >= kWarningsMax || !warnings_.insert(text).second) return;
    asio::post(strand_, while_alive([this, text = std::move(text)] {
                 if (receiver_ != nullptr) receiver_->warn(text);
               }));
  }

  const Strand strand_;
  const std::string address_;
  const Limits limits_;
  const Lifetime lifetime_;

  // Only on the strand.
  Receiver* receiver_ = nullptr;  // Null unless the communicator runs.
  ClusterId name_;
  Envelope self_;
  std::vector<Member> members_;
  std::map<NodeId, std::string> callers_;  // Those that are not listed at their address.
  std::set<std::string> warnings_;

  mutable std::mutex mutex_;  // For the rest.
  Inbox inbox_;
  std::uint64_t inbox_dropped_ = 0;
  bool has_met_long_frame_ = false;
};

}  // namespace synod
