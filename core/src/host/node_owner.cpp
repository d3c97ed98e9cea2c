#include <utility>

#include "host/hosted_node.hpp"

namespace synod {

NodeOwner::NodeOwner(const asio::any_io_executor& executor, NodeOptions options,
                     CommunicatorFactory communicator, StorageFactory storage,
                     std::unique_ptr<StateMachine> state)
    : core_(std::make_shared<HostedNode>(executor, std::move(options), std::move(communicator),
                                         std::move(storage), std::move(state))) {}

NodeOwner::~NodeOwner() {
  if (core_ == nullptr || is_borrowed_) return;
  HostedNode::abandon(std::static_pointer_cast<HostedNode>(std::move(core_)));
}

NodeOwner& NodeOwner::operator=(NodeOwner&& other) noexcept {
  const NodeOwner before(std::move(*this));
  core_ = std::move(other.core_);
  is_borrowed_ = other.is_borrowed_;
  return *this;
}

}  // namespace synod
