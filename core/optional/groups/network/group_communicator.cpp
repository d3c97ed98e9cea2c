#include "groups/network/group_communicator.hpp"

#include <utility>

#include "base/thread_buffers.hpp"
#include "host/shared/node_task.hpp"
#include "wire/frame.hpp"

namespace synod::groups {

// Takes what has arrived for the group to its node. It may outlive the communicator, but then has
// no receiver.
class GroupCommunicator::Delivery final : public NodeTask {
 public:
  Delivery(Switchboard& board, GroupId group, Runtime& runtime, const Limits& limits)
      : NodeTask(Way::to(runtime)),
        plug(group, [this] { schedule(); }),
        board_(board),
        limits_(limits) {}

  Switchboard::Plug plug;
  Receiver* receiver = nullptr;  // Null before start() and after stop().

 private:
  void run() override;
  [[nodiscard]] std::vector<Received> decode_all(std::span<const QueuedFrame> frames) const;
  [[nodiscard]] bool decode(const QueuedFrame& frame, Received& received) const;

  Switchboard& board_;
  const Limits& limits_;
};

void GroupCommunicator::Delivery::run() {
  if (receiver == nullptr) return;
  Switchboard::Delivery delivery = board_.take_delivery(plug);
  for (const auto& [machine, presence] : delivery.sights) {
    if (receiver != nullptr) receiver->sees(machine, presence);
  }
  std::vector<Received> received = decode_all(delivery.frames);
  give_buffer(delivery.frames);
  if (receiver != nullptr && !received.empty()) receiver->receive(received);
  give_buffer(received);
  for (const NodeId machine : delivery.gone) {
    if (receiver != nullptr) receiver->gone(machine);
  }
}

std::vector<Received> GroupCommunicator::Delivery::decode_all(
    std::span<const QueuedFrame> frames) const {
  std::vector<Received> received = take_buffer<Received>();
  received.reserve(frames.size());
  for (const QueuedFrame& frame : frames) {
    if (decode(frame, received.emplace_back())) continue;
    received.pop_back();
    board_.count_malformed();
  }
  return received;
}

// The connection vouches for the machine, perhaps by a certificate. So a frame must not name
// another sender.
bool GroupCommunicator::Delivery::decode(const QueuedFrame& frame, Received& received) const {
  const std::span<const std::byte> bytes = frame.bytes.bytes();
  wire::Header header;
  if (wire::peek_header(bytes, limits_, header) != FrameStatus::kReady) return false;
  if (header.envelope.from != frame.machine) return false;
  received.from = header.envelope.from;
  received.incarnation = header.envelope.incarnation;
  received.cluster = header.envelope.cluster;
  received.reached = true;
  return wire::read_body(header, bytes.subspan(kFrameHeaderBytes), PayloadSource(frame.bytes),
                         limits_, received.message)
      .ok();
}

GroupCommunicator::GroupCommunicator(std::shared_ptr<Switchboard> board, GroupId group,
                                     Runtime& runtime, const Limits& limits)
    : board_(std::move(board)),
      group_(group),
      delivery_(std::make_shared<Delivery>(*board_, group, runtime, limits)) {}

GroupCommunicator::~GroupCommunicator() { stop(); }

void GroupCommunicator::start(const LocalIdentity& self, Receiver& receiver) {
  envelope_ = {.cluster = self.cluster, .from = self.id, .incarnation = self.incarnation};
  is_running_ = true;
  delivery_->receiver = &receiver;
  board_->plug(delivery_->plug);
}

void GroupCommunicator::send(std::span<const Outgoing> turn) {
  if (!is_running_) return;
  for (const Outgoing& outgoing : turn)
    board_->send(group_, outgoing.to, bundle_of(group_, envelope_, outgoing.message));
}

// The node has dropped the reports about machines that were no members then.
void GroupCommunicator::reach(const std::vector<Member>& members) {
  if (!is_running_) return;
  std::vector<NodeId> peers;
  peers.reserve(members.size());
  for (const Member& member : members) {
    if (member.id != envelope_.from) peers.push_back(member.id);
  }
  board_->repeat_reports(delivery_->plug, peers);
}

void GroupCommunicator::stop() {
  if (!std::exchange(is_running_, false)) return;
  delivery_->receiver = nullptr;
  board_->unplug(delivery_->plug);
}

}  // namespace synod::groups
