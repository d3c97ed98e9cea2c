// File: node_handles.hpp
//
// Lets the library's ports and works refer to the program's node, which may move or end before
// they do. Not for applications.
#pragma once

#include <memory>

#include <synod/node.hpp>

namespace synod {

class NodeHandles {
 public:
  // The node's core owns it.
  template <class S>
  static StateAdapter<S>* adapter_of(const Node<S>& node) {
    return node.adapter_;
  }
  // Returns a function that makes another Node for the same core.
  template <class S>
  static auto maker_for(const Node<S>& node) {
    return [adapter = node.adapter_, core = std::weak_ptr(node.core())] {
      return std::make_unique<Node<S>>(Node<S>(adapter, NodeCorePtr(core)));
    };
  }
};

}  // namespace synod
