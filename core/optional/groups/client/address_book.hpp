// The client ports of the machines, which tell each other in notes of group 0.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <synod/decoration.hpp>

#include "groups/client/group_messages.hpp"

namespace synod::groups {

// Repeats its own address to each machine until that has confirmed it, and then sends nothing. The
// confirmation carries the other's address, so a machine that starts or joins learns all of them.
class AddressBook final : public Decoration {
 public:
  // Call this in a task that a turn follows. An address without a host means all interfaces.
  void advertise(std::string address);
  // Empty if it is not known. `machines` are the members of group 0.
  [[nodiscard]] std::string address_of(NodeId machine, const Cluster* machines) const;

  [[nodiscard]] std::string_view name() const override { return "client-ports/1"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(DecorationContext& context) override { self_ = context.replica().id; }
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override;

 private:
  void ask_soon();

  NodeId self_;
  std::string own_;
  std::map<NodeId, std::string> others_;
  std::set<NodeId> confirmed_;  // They know `own_`.
  Timestamp due_;
  std::size_t repeats_ = 0;
};

}  // namespace synod::groups
