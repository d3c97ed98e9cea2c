// File: node_parts.hpp
//
// What a host hands to the application, so that it makes the node of a group.
#pragma once

#include <utility>

#include <asio/any_io_executor.hpp>

#include <synod/groups/group_id.hpp>
#include <synod/node.hpp>

namespace synod::groups {

struct NodeParts {
  GroupId group;                   // Whose node this is.
  asio::any_io_executor executor;  // The node runs on it.
  // You may change it, but not who the node is and how it founds: `id`, `cluster`, `cluster_id`,
  // `members`, `peers`, `policy` and the options that begin with `found`. Nor change
  // `watch.group` and `watch.on_stall`.
  NodeOptions options;
  // You may wrap both.
  CommunicatorFactory communicator;
  StorageFactory storage;  // Makes the group's storage on this machine.

  // Uses the parts up. `more` are the further arguments of Node's constructor: a database, or
  // synod::arguments(…).
  template <class S, class... More>
  [[nodiscard]] Node<S> make(More&&... more) {
    return Node<S>(std::as_const(executor), std::move(options), std::move(communicator),
                   std::move(storage), std::forward<More>(more)...);
  }
};

}  // namespace synod::groups
