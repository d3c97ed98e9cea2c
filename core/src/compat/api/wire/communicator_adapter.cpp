#include <synod/compat/communicator_adapter.hpp>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/communicator_wrapper.hpp>
#include <synod/wire.hpp>

namespace synod::compat {
namespace {

constexpr std::string_view kCarrierName = "synod.frame";
// The first messages of a node may come before this one has called it.
constexpr int kUnreachedMax = 8;

class CommunicatorAdapter final : public CommunicatorWrapper {
 public:
  CommunicatorAdapter(std::unique_ptr<Communicator> inner, const Limits& limits)
      : CommunicatorWrapper(std::move(inner)),
        may_be_old_(!CommunicatorWrapper::can_become()),
        limits_(limits) {}

  void start(const LocalIdentity& self, Receiver& receiver) override {
    name_ = self.cluster;
    self_ = {self.cluster, self.id, self.incarnation};
    CommunicatorWrapper::start(self, receiver);
  }
  void belong(ClusterId cluster) override {
    CommunicatorWrapper::belong(cluster);
    self_.cluster = cluster;
    uses_notes_ = has_ignored_belong();
    may_lack_reached_ = false;
  }
  void reach(const std::vector<Member>& members) override {
    listed_.clear();
    listed_.reserve(members.size());
    for (const Member& member : members) listed_.push_back(member.id);
    CommunicatorWrapper::reach(members);
  }
  void send(std::span<const Outgoing> turn) override {
    if (!uses_notes_) return CommunicatorWrapper::send(turn);
    std::vector<Outgoing> notes;
    for (const Outgoing& outgoing : turn) {
      Bytes frame;
      encode_frame(self_, outgoing.message, frame);
      notes.push_back(
          {outgoing.to, protocol::Note{std::string(kCarrierName), Payload::of(std::move(frame))}});
    }
    CommunicatorWrapper::send(notes);
  }

 private:
  void receive(std::span<Received> received) override {
    std::size_t kept = 0;
    for (Received& each : received) {
      if (!complete(each)) continue;
      if (may_lack_reached_) watch_reached(each);
      if (&each != &received[kept]) received[kept] = std::move(each);
      ++kept;
    }
    CommunicatorWrapper::receive(received.first(kept));
  }
  // The founding can only say that it waits for these nodes. A communicator that reports where it
  // listens, as the one for TCP does, explains by itself why it does not reach them.
  [[gnu::noinline]] void watch_reached(const Received& received) {
    if (received.reached) may_lack_reached_ = false;
    if (received.reached || !is_listed(received.from) || ++unreached_ < kUnreachedMax) return;
    may_lack_reached_ = false;
    if (!status().listens_at.empty()) return;
    warn(
        "the messages of node " + to_string(received.from) +
        " arrive, but this node's communicator has set Received::reached for none, and no cluster "
        "is founded without it. In a communicator of your own, set it if the sender listens at the "
        "address that reach() gave, or derive from synod::PacketCommunicator: "
        "docs/how-to/communicator.md");
  }
  [[nodiscard]] bool is_listed(NodeId node) const { return std::ranges::count(listed_, node) > 0; }
  // False for a note whose frame is damaged.
  [[nodiscard]] bool complete(Received& received) const {
    if (may_be_old_ && received.cluster == ClusterId()) {
      received.cluster = name_;
      received.reached = is_listed(received.from);
    }
    const auto* const note = std::get_if<protocol::Note>(&received.message);
    return note == nullptr || note->name != kCarrierName || unpack(*note, received);
  }
  [[nodiscard, gnu::noinline]] bool unpack(const protocol::Note& note, Received& received) const {
    auto frame = decode_frame(nullptr, note.bytes.bytes(), limits_);
    if (!frame.ok() || frame->first.from != received.from) return false;
    received.cluster = frame->first.cluster;
    received.message = std::move(frame->second);
    return true;
  }

  bool may_be_old_;  // Release 0.1 had no become(), and all communicators of the library have it.
  bool uses_notes_ = false;
  bool may_lack_reached_ = true;
  ClusterId name_;
  Envelope self_;
  std::vector<NodeId> listed_;
  int unreached_ = 0;  // Messages of listed nodes.
  Limits limits_;
};

}  // namespace

std::unique_ptr<Communicator> adapted(std::unique_ptr<Communicator> inner, const Limits& limits) {
  return std::make_unique<CommunicatorAdapter>(std::move(inner), limits);
}

}  // namespace synod::compat
