// The communicator of group 0, which also carries the frames of all other groups.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include <synod/communicator_wrapper.hpp>
#include <synod/detail/lifetime.hpp>
#include <synod/runtime.hpp>

#include "groups/network/machine_watch.hpp"
#include "groups/network/switchboard.hpp"

namespace synod::groups {

// Sends the switchboard's bundles as notes, and takes such notes out of what arrives. It does so
// only between machines that know their cluster, and the same one. The messages of group 0 pass at
// once. They are also the only clock: with each, it looks at all links and machines.
class Carrier final : public CommunicatorWrapper {
 public:
  // `runtime` is that of group 0, and outlives this object. `inner` must implement belong().
  Carrier(std::unique_ptr<Communicator> inner, Runtime& runtime,
          std::shared_ptr<Switchboard> board);
  ~Carrier() override;

  void start(const LocalIdentity& self, Receiver& receiver) override;
  void belong(ClusterId cluster) override;
  void send(std::span<const Outgoing> turn) override;
  void reach(const std::vector<Member>& members) override;
  [[nodiscard]] bool carries_groups() const override { return true; }
  void stop() override;

 private:
  void receive(std::span<Received> received) override;
  void gone(NodeId node) override;
  void in_transit(const Transit& transit) override;

  void take_note(NodeId machine, const protocol::Note& note);
  void send_bundles();
  void tell_machines();
  void report(NodeId machine, std::optional<Presence> presence);
  void spread_reports();

  Runtime& runtime_;
  std::shared_ptr<Switchboard> board_;
  ClusterId cluster_;                       // 0 until belong().
  std::map<NodeId, MachineWatch> watches_;  // For each other machine.
  Timestamp spread_at_;
  Lifetime lifetime_;
};

}  // namespace synod::groups
