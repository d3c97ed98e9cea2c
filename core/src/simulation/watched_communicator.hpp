// Passes everything on to a communicator and shows the checker what a node says.
#pragma once

#include <memory>
#include <utility>

#include <synod/communicator.hpp>
#include <synod/simulation/checker.hpp>

namespace synod::simulation {

class WatchedCommunicator final : public Communicator {
 public:
  // `checker` must outlive this object.
  WatchedCommunicator(std::unique_ptr<Communicator> communicator, Checker& checker)
      : communicator_(std::move(communicator)), checker_(checker) {}

  void start(const LocalIdentity& self, Receiver& receiver) override {
    self_ = self;
    speaks_ = true;
    communicator_->start(self, receiver);
  }
  void send(std::span<const Outgoing> turn) override {
    if (!speaks_) return;
    for (const Outgoing& outgoing : turn) {
      checker_.on_vote(self_.id, self_.incarnation, outgoing.message);
    }
    communicator_->send(turn);
  }
  void belong(ClusterId cluster) override { communicator_->belong(cluster); }
  void reach(const std::vector<Member>& members) override { communicator_->reach(members); }
  void stop() override {
    speaks_ = false;
    communicator_->stop();
  }

 private:
  std::unique_ptr<Communicator> communicator_;
  Checker& checker_;
  LocalIdentity self_;
  bool speaks_ = false;
};

}  // namespace synod::simulation
