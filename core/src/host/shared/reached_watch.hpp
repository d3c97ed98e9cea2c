// Warns of a communicator that never sets Received::reached.
#pragma once

#include <span>
#include <vector>

#include <synod/communicator_wrapper.hpp>

namespace synod {

// No cluster is founded without Received::reached, and the founding can only say that it waits for
// some nodes. This wrapper names the cause, at most once. It passes every call on unchanged.
class ReachedWatch final : public CommunicatorWrapper {
 public:
  using CommunicatorWrapper::CommunicatorWrapper;

  void belong(ClusterId cluster) override;
  void reach(const std::vector<Member>& members) override;

 private:
  void receive(std::span<Received> received) override;
  void watch(const Received& received);

  bool is_watching_ = true;
  std::vector<NodeId> listed_;
  int unreached_ = 0;  // Messages of listed nodes.
};

}  // namespace synod
