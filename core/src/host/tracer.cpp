#include <synod/tracer.hpp>

#include <utility>

#include <synod/communicator_wrapper.hpp>
#include <synod/replica.hpp>

namespace synod {
namespace {

class TracedCommunicator final : public CommunicatorWrapper {
 public:
  TracedCommunicator(std::unique_ptr<Communicator> inner, Tracer tracer)
      : CommunicatorWrapper(std::move(inner)), tracer_(std::move(tracer)) {}

  void send(std::span<const Outgoing> turn) override {
    if (!is_running()) return;
    for (const Outgoing& each : turn) {
      if (!each.to.empty()) tracer_({id(), true, each.to, each.message});
    }
    CommunicatorWrapper::send(turn);
  }

 private:
  void receive(std::span<Received> received) override {
    for (const Received& each : received) tracer_({id(), false, {&each.from, 1}, each.message});
    CommunicatorWrapper::receive(received);
  }

  Tracer tracer_;
};

}  // namespace

std::string describe(const Traffic& traffic) {
  std::string peers;
  for (const NodeId peer : traffic.peers) peers += (peers.empty() ? "" : ", ") + to_string(peer);
  return "node " + to_string(traffic.node) + (traffic.is_sent ? " sends to " : " receives from ") +
         peers + ": " + describe(traffic.message);
}

std::unique_ptr<Communicator> with_tracer(std::unique_ptr<Communicator> inner, Tracer tracer) {
  return std::make_unique<TracedCommunicator>(std::move(inner), std::move(tracer));
}

CommunicatorFactory with_tracer(CommunicatorFactory inner, Tracer tracer) {
  return [inner = std::move(inner), tracer = std::move(tracer)](
             const HostContext& context) mutable -> absl::StatusOr<std::unique_ptr<Communicator>> {
    auto made = inner(context);
    if (!made.ok()) return made;
    return with_tracer(*std::move(made), tracer);
  };
}

}  // namespace synod
