#include "groups/network/group_communicator.hpp"

#include <utility>

#include "base/thread_buffers.hpp"
#include "wire/frame.hpp"

namespace synod::groups {
namespace {

// Below this size, a copy costs less than to share a buffer.
constexpr std::size_t kSmallFrameBytes = 1024;

}  // namespace

GroupCommunicator::GroupCommunicator(std::shared_ptr<Switchboard> board, GroupId group,
                                     Runtime& runtime, const Limits& limits,
                                     std::function<void(ClusterId)> on_identity)
    : board_(std::move(board)),
      plug_(group, [this] { deliver_later(); }),
      runtime_(runtime),
      limits_(limits),
      on_identity_(std::move(on_identity)) {}

GroupCommunicator::~GroupCommunicator() {
  stop();
  *self_ = nullptr;
}

void GroupCommunicator::start(const LocalIdentity& self, Receiver& receiver) {
  envelope_ = {.cluster = self.cluster, .from = self.id, .incarnation = self.incarnation};
  receiver_ = &receiver;
  board_->plug(plug_);
}

void GroupCommunicator::belong(ClusterId cluster) {
  envelope_.cluster = cluster;
  if (on_identity_ != nullptr) on_identity_(cluster);
}

void GroupCommunicator::send(std::span<const Outgoing> turn) {
  if (receiver_ == nullptr) return;
  std::vector<QueuedFrame> frames = take_buffer<QueuedFrame>();
  for (const Outgoing& outgoing : turn) {
    const Payload frame = wire::frame_of(envelope_, outgoing.message);
    for (const NodeId machine : outgoing.to) frames.push_back({plug_.group(), machine, frame});
  }
  board_->send(frames);
  give_buffer(frames);
}

// The node has dropped the reports about machines that were no members then.
void GroupCommunicator::reach(const std::vector<Member>& members) {
  if (receiver_ == nullptr) return;
  std::vector<NodeId> peers;
  peers.reserve(members.size());
  for (const Member& member : members) {
    if (member.id != envelope_.from) peers.push_back(member.id);
  }
  board_->repeat_reports(plug_, peers);
}

void GroupCommunicator::stop() {
  if (std::exchange(receiver_, nullptr) != nullptr) board_->unplug(plug_);
}

// On any thread.
void GroupCommunicator::deliver_later() {
  runtime_.post([self = self_] {
    if (*self != nullptr && (*self)->receiver_ != nullptr) (*self)->deliver();
  });
}

void GroupCommunicator::deliver() {
  Switchboard::Delivery delivery = board_->take_delivery(plug_);
  for (const auto& [machine, presence] : delivery.sights) {
    if (receiver_ != nullptr) receiver_->sees(machine, presence);
  }
  std::vector<Received> received = decode_all(delivery.frames);
  give_buffer(delivery.frames);
  if (receiver_ != nullptr && !received.empty()) receiver_->receive(received);
  give_buffer(received);
  for (const NodeId machine : delivery.gone) {
    if (receiver_ != nullptr) receiver_->gone(machine);
  }
}

std::vector<Received> GroupCommunicator::decode_all(std::span<QueuedFrame> frames) const {
  std::vector<Received> received = take_buffer<Received>();
  received.reserve(frames.size());
  for (QueuedFrame& frame : frames) {
    if (decode(std::move(frame), received.emplace_back())) continue;
    received.pop_back();
    board_->count_malformed();
  }
  return received;
}

// The connection vouches for the machine, perhaps by a certificate. So a frame must not name
// another sender.
bool GroupCommunicator::decode(QueuedFrame frame, Received& received) const {
  const std::span<const std::byte> bytes = frame.bytes.bytes();
  wire::Header header;
  if (wire::peek_header(bytes, limits_, header) != FrameStatus::kReady) return false;
  if (header.envelope.from != frame.machine) return false;
  received.from = header.envelope.from;
  received.incarnation = header.envelope.incarnation;
  received.cluster = header.envelope.cluster;
  received.reached = true;
  const bool is_small = bytes.size() < kSmallFrameBytes;
  auto owner = is_small ? nullptr : std::make_shared<const Payload>(std::move(frame.bytes));
  return wire::read_body(header, std::move(owner), bytes.subspan(kFrameHeaderBytes), limits_,
                         received.message)
      .ok();
}

}  // namespace synod::groups
