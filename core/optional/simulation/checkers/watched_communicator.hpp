// Passes everything on to a communicator and shows the checker what a node says.
#pragma once

#include <functional>
#include <memory>
#include <utility>

#include <synod/communicator_wrapper.hpp>
#include <synod/simulation/checker.hpp>

namespace synod::simulation {

class WatchedCommunicator final : public CommunicatorWrapper {
 public:
  // `checker` must outlive this object.
  WatchedCommunicator(std::unique_ptr<Communicator> communicator, Checker& checker)
      : CommunicatorWrapper(std::move(communicator)), checker_(checker) {}

  // `listener` sees each message that the node sends.
  void listen(std::function<void(const Message&)> listener) { listener_ = std::move(listener); }

  // The simulator plays the host, which tells the node of the other machines.
  using CommunicatorWrapper::sees;
  // How often the node has named its members.
  [[nodiscard]] std::uint64_t lists() const { return lists_; }

  void reach(const std::vector<Member>& members) override {
    ++lists_;
    CommunicatorWrapper::reach(members);
  }
  void start(const LocalIdentity& self, Receiver& receiver) override {
    self_ = self;
    CommunicatorWrapper::start(self, receiver);
  }
  void become(Incarnation incarnation) override {
    self_.incarnation = incarnation;
    CommunicatorWrapper::become(incarnation);
  }
  void send(std::span<const Outgoing> turn) override {
    if (!is_running()) return;
    for (const Outgoing& outgoing : turn) {
      checker_.on_vote(self_.id, self_.incarnation, outgoing.message);
      if (listener_) listener_(outgoing.message);
    }
    CommunicatorWrapper::send(turn);
  }

 private:
  Checker& checker_;
  LocalIdentity self_;
  std::uint64_t lists_ = 0;
  std::function<void(const Message&)> listener_;
};

}  // namespace synod::simulation
