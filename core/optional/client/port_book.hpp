// The client ports of the members, which tell each other in notes.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <synod/decoration.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

// Why a port cannot advertise `address`; empty if it can, or if `address` is empty.
[[nodiscard]] std::string refusal_to_advertise(const std::string& address);

// Repeats its own address to each member until that has confirmed it, and then sends nothing. The
// confirmation carries the other's address, so a node that starts or joins learns all of them.
class PortBook final : public Decoration {
 public:
  // Call this in a task that a turn follows. For an address that means all interfaces, the others
  // take the host of this node's Member::address.
  void advertise(const std::string& address);
  // Empty if it is not known.
  [[nodiscard]] std::string address_of(NodeId node, const Cluster* members) const;

  [[nodiscard]] std::string_view name() const override { return "client-ports/1"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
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

}  // namespace synod::client_detail
