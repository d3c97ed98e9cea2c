// The communicator of one group among many.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include <synod/communicator.hpp>
#include <synod/limits.hpp>
#include <synod/runtime.hpp>
#include <synod/wire.hpp>

#include "groups/network/switchboard.hpp"

namespace synod::groups {

// Encodes and decodes the group's frames, on the group's strand. A node's id is that of its
// machine, so addresses mean nothing, and every sender counts as reached.
class GroupCommunicator final : public Communicator {
 public:
  // `runtime` and `limits` are those of the group's node, and outlive this object.
  GroupCommunicator(std::shared_ptr<Switchboard> board, GroupId group, Runtime& runtime,
                    const Limits& limits);
  ~GroupCommunicator() override;

  void start(const LocalIdentity& self, Receiver& receiver) override;
  void belong(ClusterId cluster) override { envelope_.cluster = cluster; }
  void send(std::span<const Outgoing> turn) override;
  void reach(const std::vector<Member>& members) override;
  [[nodiscard]] bool shares_addresses() const override { return true; }
  void stop() override;
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override { envelope_.incarnation = incarnation; }

 private:
  class Delivery;

  std::shared_ptr<Switchboard> board_;
  const GroupId group_;
  Envelope envelope_;
  bool is_running_ = false;  // From start() to stop(). A send need not read `delivery_` for it.
  std::shared_ptr<Delivery> delivery_;
};

}  // namespace synod::groups
