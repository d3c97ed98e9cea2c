// Well-formed messages from a non-member. Any program that reaches the port can send them.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <variant>

#include <synod/communicator.hpp>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {

// The stranger says what it overheard of each kind, a little changed. If the members are fixed, it
// also answers each question for entries with a false one.
class StrangeFrames final : public FaultFamily, private Receiver {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override;
  void on_delivery(NodeId to, const Received& received) override;

 private:
  void appear();
  void say(const Message& overheard);
  void receive(std::span<Received> received) override;

  std::array<std::optional<Message>, Message::kKinds> overheard_;  // The last ones.
  std::uint64_t deliveries_ = 0;
  Lane lane_;
  NodeId place_;
  std::unique_ptr<Communicator> communicator_;
};

}  // namespace synod::simulation
