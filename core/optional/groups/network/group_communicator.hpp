// The communicator of one group among many.
#pragma once

#include <functional>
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
  // `runtime` and `limits` are those of the group's node, and outlive this object. `on_identity`
  // gets the argument of belong(); it may be null.
  GroupCommunicator(std::shared_ptr<Switchboard> board, GroupId group, Runtime& runtime,
                    const Limits& limits, std::function<void(ClusterId)> on_identity = nullptr);
  ~GroupCommunicator() override;

  void start(const LocalIdentity& self, Receiver& receiver) override;
  void belong(ClusterId cluster) override;
  void send(std::span<const Outgoing> turn) override;
  void reach(const std::vector<Member>& members) override;
  [[nodiscard]] bool shares_addresses() const override { return true; }
  void stop() override;
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override { envelope_.incarnation = incarnation; }

 private:
  void deliver_later();
  void deliver();
  [[nodiscard]] std::vector<Received> decode_all(std::span<QueuedFrame> frames) const;
  [[nodiscard]] bool decode(QueuedFrame frame, Received& received) const;

  std::shared_ptr<Switchboard> board_;
  Switchboard::Plug plug_;
  Runtime& runtime_;
  const Limits& limits_;
  std::function<void(ClusterId)> on_identity_;
  Envelope envelope_;
  Receiver* receiver_ = nullptr;  // Null before start() and after stop().
  // Null after the destruction. A task that holds nothing else needs no allocation.
  std::shared_ptr<GroupCommunicator*> self_ = std::make_shared<GroupCommunicator*>(this);
};

}  // namespace synod::groups
