// Machines whose groups share a carrier, without threads, clocks or sockets.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/fields.hpp>
#include <synod/wire.hpp>

#include "groups/network/carrier.hpp"
#include "groups/network/group_communicator.hpp"

namespace synod::groups::test {

inline constexpr ClusterId kMachines = ClusterId(99);

class ManualRuntime final : public Runtime {
 public:
  Timestamp now() override { return time; }
  void post(absl::AnyInvocable<void()> work) override { tasks_.push_back(std::move(work)); }
  void wake_at(Timestamp /*deadline*/) override {}
  void on_wake(absl::AnyInvocable<void()> /*waker*/) override {}

  void run() {
    while (!tasks_.empty()) {
      auto task = std::move(tasks_.front());
      tasks_.pop_front();
      task();
    }
  }

  Timestamp time;

 private:
  std::deque<absl::AnyInvocable<void()>> tasks_;
};

struct Collector final : Receiver {
  void receive(std::span<Received> all) override {
    for (Received& one : all) received.push_back(std::move(one));
  }
  void gone(NodeId node) override { gone_nodes.push_back(node); }
  void sees(NodeId node, Presence presence) override { sights[node].push_back(presence); }

  std::vector<Received> received;
  std::vector<NodeId> gone_nodes;
  std::map<NodeId, std::vector<Presence>> sights;
};

// All messages wait in one queue, until the test moves them.
struct Cable {
  std::deque<std::pair<NodeId, Bytes>> frames;  // With their receivers.
  std::map<NodeId, Receiver*> ends;
  std::size_t encoded = 0;  // Counts a message for several receivers once.

  // Returns the size of the frame.
  std::size_t move_one() {
    const auto [to, frame] = std::move(frames.front());
    frames.pop_front();
    auto [envelope, message] = decode_frame(nullptr, frame, {}).value();
    Received received{envelope.from, envelope.incarnation, std::move(message), envelope.cluster};
    if (ends.contains(to)) ends.at(to)->receive({&received, 1});
    return frame.size();
  }
};

class CableEnd final : public Communicator {
 public:
  explicit CableEnd(Cable& cable) : cable_(cable) {}
  ~CableEnd() override { stop(); }

  void start(const LocalIdentity& self, Receiver& receiver) override {
    envelope_ = {self.cluster, self.id, self.incarnation};
    cable_.ends[self.id] = &receiver;
  }
  void belong(ClusterId cluster) override { envelope_.cluster = cluster; }
  void become(Incarnation incarnation) override { envelope_.incarnation = incarnation; }
  void send(std::span<const Outgoing> turn) override {
    cable_.encoded += turn.size();
    for (const Outgoing& outgoing : turn) {
      for (const NodeId to : outgoing.to) {
        encode_frame(envelope_, outgoing.message, cable_.frames.emplace_back(to, Bytes()).second);
      }
    }
  }
  void reach(const std::vector<Member>& /*members*/) override {}
  void stop() override { cable_.ends.erase(envelope_.from); }

 private:
  Cable& cable_;
  Envelope envelope_;
};

// One group on one machine.
struct GroupEnd {
  void send(std::uint64_t to, Message message) {
    const Outgoing outgoing{{NodeId(to)}, std::move(message)};
    communicator->send({&outgoing, 1});
  }

  Collector inbox;
  std::unique_ptr<Communicator> communicator;
};

// Machines 1 to 3.
class Machines {
 public:
  struct Machine {
    std::shared_ptr<Switchboard> board;
    GroupEnd zero;
    std::map<GroupId, GroupEnd> groups;
  };

  explicit Machines(const LinkOptions& of_all = {}) : options(of_all) {
    for (std::uint64_t id = 1; id <= 3; ++id) restart(id);
  }

  // With the cluster 0, the machine knows none.
  void restart(std::uint64_t id, ClusterId cluster = kMachines) {
    machines_.erase(id);
    Machine& machine = machines_[id];
    machine.board = std::make_shared<Switchboard>(options, limits.frame_bytes_max);
    machine.zero.communicator =
        std::make_unique<Carrier>(std::make_unique<CableEnd>(cable), runtime, machine.board);
    Communicator& carrier = *machine.zero.communicator;
    carrier.start({ClusterId::of("machines"), NodeId(id), Incarnation(id)}, machine.zero.inbox);
    if (cluster != ClusterId()) carrier.belong(cluster);
    carrier.reach({{NodeId(1)}, {NodeId(2)}, {NodeId(3)}});
  }

  Machine& operator[](std::uint64_t id) { return machines_.at(id); }
  std::unique_ptr<Communicator> make(std::uint64_t id, std::uint64_t group) {
    return std::make_unique<GroupCommunicator>(machines_.at(id).board, GroupId(group), runtime,
                                               limits);
  }
  // Starts the group there, unless it runs.
  GroupEnd& group(std::uint64_t id, std::uint64_t number) {
    GroupEnd& end = machines_.at(id).groups[GroupId(number)];
    if (end.communicator != nullptr) return end;
    end.communicator = make(id, number);
    end.communicator->start({ClusterId(number), NodeId(id), Incarnation(id)}, end.inbox);
    return end;
  }
  void beat(std::uint64_t from, std::uint64_t to) {
    machines_.at(from).zero.send(to, protocol::Beat());
  }
  // Until nothing is left to do.
  void run() {
    for (runtime.run(); !cable.frames.empty(); runtime.run()) cable.move_one();
  }

  const Limits limits = {};
  LinkOptions options;  // Of the machines that start from now on.
  ManualRuntime runtime;
  Cable cable;

 private:
  std::map<std::uint64_t, Machine> machines_;
};

inline Message message_of_size(std::size_t bytes) {
  return protocol::Note{"filler", Payload::of(Bytes(bytes))};
}

}  // namespace synod::groups::test
