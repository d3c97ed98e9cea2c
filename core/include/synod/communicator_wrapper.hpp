// File: communicator_wrapper.hpp
//
// The base of a communicator that stands between a node and another communicator. It passes every
// call on, in both directions. Override send() or receive(), and call the version of this class for
// each message that you want to pass on.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <synod/communicator.hpp>

namespace synod {

class CommunicatorWrapper : public Communicator, protected Receiver {
 public:
  explicit CommunicatorWrapper(std::unique_ptr<Communicator> inner) : inner_(std::move(inner)) {}

  void start(const LocalIdentity& self, Receiver& receiver) override {
    id_ = self.id;
    receiver_ = &receiver;
    inner_->start(self, *this);
  }
  void belong(ClusterId cluster) override { inner_->belong(cluster); }
  [[nodiscard]] bool can_become() const override { return inner_->can_become(); }
  void become(Incarnation incarnation) override { inner_->become(incarnation); }
  void send(std::span<const Outgoing> turn) override { inner_->send(turn); }
  void reach(const std::vector<Member>& members) override { inner_->reach(members); }
  void on_silence(NodeId node, Duration silence) override { inner_->on_silence(node, silence); }
  [[nodiscard]] std::string address_refusal(const std::string& address) const override {
    return inner_->address_refusal(address);
  }
  [[nodiscard]] bool shares_addresses() const override { return inner_->shares_addresses(); }
  [[nodiscard]] bool carries_groups() const override { return inner_->carries_groups(); }
  [[nodiscard]] NetworkStatus status() const override { return inner_->status(); }
  void stop() override {
    receiver_ = nullptr;
    inner_->stop();
  }

 protected:
  void receive(std::span<Received> received) override {
    if (is_running() && !received.empty()) receiver_->receive(received);
  }
  void warn(std::string text) override {
    if (is_running()) receiver_->warn(std::move(text));
  }
  void gone(NodeId node) override {
    if (is_running()) receiver_->gone(node);
  }
  [[nodiscard]] bool follows_transit() const override {
    return is_running() && receiver_->follows_transit();
  }
  void in_transit(const Transit& transit) override {
    if (is_running()) receiver_->in_transit(transit);
  }
  void sees(NodeId node, Presence presence) override {
    if (is_running()) receiver_->sees(node, presence);
  }
  [[nodiscard]] bool has_replaced(ClusterId cluster) const override {
    return is_running() && receiver_->has_replaced(cluster);
  }
  void met_stranger(NodeId node, ClusterId cluster, bool is_successor) override {
    if (is_running()) receiver_->met_stranger(node, cluster, is_successor);
  }

  // Between start() and stop().
  [[nodiscard]] bool is_running() const { return receiver_ != nullptr; }
  // The node's id, from start() on.
  [[nodiscard]] NodeId id() const { return id_; }

 private:
  std::unique_ptr<Communicator> inner_;
  Receiver* receiver_ = nullptr;
  NodeId id_;
};

}  // namespace synod
