#include <synod/node_link.hpp>

#include <memory>
#include <utility>

#include "host/hosted_node.hpp"

namespace synod {
namespace {

class CoreLink final : public NodeLink {
 public:
  explicit CoreLink(const NodeCorePtr& core) : core_(std::static_pointer_cast<HostedNode>(core)) {}

  Timestamp now() const override { return AsioRuntime::boot_time(); }
  void run(absl::AnyInvocable<void(absl::StatusOr<Decorations>)> work) override {
    std::shared_ptr<HostedNode> core = core_.lock();
    if (core == nullptr) return work(absl::CancelledError("the node has stopped"));
    core->run([core = core.get(), work = std::move(work)]() mutable {
      try {
        work(core->decorations());
      } catch (...) {
        core->throw_later(std::current_exception());  // The rest of the inbox must run first.
      }
    });
    // This may be the last reference to the core, which must be destroyed on its strand.
    const asio::any_io_executor strand = core->strand();
    post_to(strand, [core = std::move(core)] {});
  }

 private:
  std::weak_ptr<HostedNode> core_;
};

}  // namespace

std::shared_ptr<NodeLink> link_to(const NodeCorePtr& core) {
  return std::make_shared<CoreLink>(core);
}

}  // namespace synod
