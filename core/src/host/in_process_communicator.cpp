#include <synod/in_process_communicator.hpp>

#include <synod/detail/check.hpp>

#include <asio/post.hpp>

#include <map>
#include <mutex>
#include <utility>
#include <vector>

namespace synod {

// A node as the network knows it.
struct InProcessEndpoint {
  Strand strand;
  ClusterId name;  // Nodes with different names cannot reach each other.
  LocalIdentity self;
  Receiver* receiver = nullptr;  // Null after stop(); on the strand only.
};

class InProcessNetwork::Implementation {
 public:
  void add(const std::shared_ptr<InProcessEndpoint>& endpoint) {
    const std::lock_guard lock(mutex_);
    endpoints_[{endpoint->name, endpoint->self.id}] = endpoint;
  }

  void remove(const std::shared_ptr<InProcessEndpoint>& endpoint) {
    const std::lock_guard lock(mutex_);
    const auto found = endpoints_.find({endpoint->name, endpoint->self.id});
    if (found != endpoints_.end() && found->second == endpoint) endpoints_.erase(found);
  }

  void send(const InProcessEndpoint& sender, std::span<const Outgoing> turn) {
    const LocalIdentity& from = sender.self;
    std::map<NodeId, std::vector<Received>> by_receiver;
    for (const Outgoing& outgoing : turn) {
      for (const NodeId to : outgoing.to) {
        // The id is the address here, so the sender always counts as reached.
        by_receiver[to].push_back(
            {from.id, from.incarnation, outgoing.message, from.cluster, true});
      }
    }
    // Under the lock, so that a strand is used only while its node has not stopped.
    const std::lock_guard lock(mutex_);
    for (auto& [to, messages] : by_receiver) {
      const auto found = endpoints_.find({sender.name, to});
      if (found == endpoints_.end()) continue;
      asio::post(found->second->strand,
                 [endpoint = found->second, received = std::move(messages)]() mutable {
                   if (endpoint->receiver != nullptr) endpoint->receiver->receive(received);
                 });
    }
  }

 private:
  std::mutex mutex_;  // Guards the endpoints.
  std::map<std::pair<ClusterId, NodeId>, std::shared_ptr<InProcessEndpoint>> endpoints_;
};

class InProcessNetwork::Connection final : public Communicator {
 public:
  Connection(std::shared_ptr<Implementation> network, Strand strand)
      : network_(std::move(network)),
        endpoint_(std::make_shared<InProcessEndpoint>(
            InProcessEndpoint{std::move(strand), {}, {}, nullptr})) {}
  ~Connection() override { stop(); }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  void start(const LocalIdentity& self, Receiver& receiver) override {
    SYNOD_CHECK(endpoint_->receiver == nullptr, "start() is called once");
    endpoint_->name = self.cluster;
    endpoint_->self = self;
    endpoint_->receiver = &receiver;
    network_->add(endpoint_);
  }
  void belong(ClusterId cluster) override { endpoint_->self.cluster = cluster; }
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override { endpoint_->self.incarnation = incarnation; }
  void send(std::span<const Outgoing> turn) override {
    if (endpoint_->receiver != nullptr) network_->send(*endpoint_, turn);
  }
  void reach(const std::vector<Member>&) override {}
  void stop() override {
    if (endpoint_->receiver == nullptr) return;
    endpoint_->receiver = nullptr;
    network_->remove(endpoint_);
  }

 private:
  std::shared_ptr<Implementation> network_;
  std::shared_ptr<InProcessEndpoint> endpoint_;
};

InProcessNetwork::InProcessNetwork() : implementation_(std::make_shared<Implementation>()) {}
InProcessNetwork::~InProcessNetwork() = default;

std::unique_ptr<Communicator> InProcessNetwork::connect(Strand strand) {
  return std::make_unique<Connection>(implementation_, std::move(strand));
}

}  // namespace synod
