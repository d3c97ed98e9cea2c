// What a client port tells the other members of itself, and its clients of the members.
#pragma once

#include <memory>
#include <string>

#include <synod/detail/client_service.hpp>
#include <synod/detail/node_core.hpp>

#include "client/port_book.hpp"

namespace synod::client_detail {

// It does not keep the node alive.
class PortDirectory {
 public:
  // Adds a PortBook to the node, unless that has one or has started. Without a book, the port tells
  // its clients no addresses.
  explicit PortDirectory(const NodeCorePtr& node);

  // From any thread. Requires: refusal_to_advertise() is empty.
  void advertise(std::string address) const;
  // On the node's strand. `done` gets the bytes of MemberPorts. Requires: asks_for_members().
  void answer(const Request& request, ClientService::Done done) const;

 private:
  std::weak_ptr<NodeCore> node_;
  PortBook* book_;  // The node owns it.
};

}  // namespace synod::client_detail
