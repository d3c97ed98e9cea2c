#include <synod/multicast_communicator.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <synod/check.hpp>
#include <synod/wire.hpp>

#include "base/add_once.hpp"
#include "host/multicast_parts.hpp"
#include "host/multicast_socket.hpp"
#include "host/system_seed.hpp"

namespace synod {

class MulticastCommunicator::Implementation : public std::enable_shared_from_this<Implementation> {
  using Datagram = multicast_detail::Datagram;
  using Group = multicast_detail::Group;
  using Part = multicast_detail::Part;
  using Want = multicast_detail::Want;

 public:
  Implementation(Strand strand, std::string group, MulticastOptions options)
      : group_(std::move(group)),
        options_(std::move(options)),
        socket_(strand),
        runtime_(std::move(strand)),
        joiner_(options_.limits.frame_bytes_max, parts_bytes_max()) {
    runtime_.on_wake([this] { ask_for_parts(); });
  }

  static std::string refusal_of(const std::string& address) {
    if (multicast_detail::parse_group(address).has_value()) return {};
    return "\"" + address + "\" is no multicast group: give one like 239.0.0.1:7000";
  }

  absl::Status listen() {
    const std::optional<Group> home = multicast_detail::parse_group(group_);
    if (!home.has_value()) return absl::InvalidArgumentError(refusal_of(group_));
    const auto interface = multicast_detail::find_interface(options_.interface);
    if (!interface.has_value()) {
      return absl::InvalidArgumentError("this machine has no IPv4 interface \"" +
                                        options_.interface + "\": `ip address` lists them");
    }
    std::uint32_t bytes = options_.datagram_bytes;
    if (bytes == 0) bytes = interface->is_loopback() ? kDatagramBytesMax : 1350;
    if (bytes < 1200 || bytes > kDatagramBytesMax) {
      return absl::InvalidArgumentError("MulticastOptions::datagram_bytes must be 1200 to 65000");
    }
    if (const asio::error_code error = multicast_detail::join(socket_, *home, *interface)) {
      return absl::UnavailableError("cannot join the group " + group_ + " on the interface " +
                                    options_.interface + ": " + error.message() +
                                    ". Check that this machine has that interface, and that no "
                                    "other program uses the port");
    }
    out_.home = *home;
    splitter_.emplace(bytes - multicast_detail::kOverheadMax, parts_bytes_max(), system_seed());
    return absl::OkStatus();
  }

  void start(const LocalIdentity& self, Receiver& receiver) {
    SYNOD_CHECK(socket_.is_open() && receiver_ == nullptr, "start() comes once, after listen()");
    envelope_ = {self.cluster, self.id, self.incarnation};
    out_.name = self.cluster;
    out_.from = self.id;
    out_.process = Incarnation(system_seed());
    receiver_ = &receiver;
    read();
  }

  void send(std::span<const Outgoing> turn) {
    if (receiver_ == nullptr) return;
    const Timestamp now = runtime_.now();
    splitter_->forget_old(now);
    for (const Outgoing& outgoing : turn) {
      Bytes frame;
      encode_frame(envelope_, outgoing.message, frame);
      if (frame.size() > options_.limits.frame_bytes_max) {
        ++stats_.frames_refused;
        continue;
      }
      for (Part& part : splitter_->split(Payload::of(std::move(frame)), now)) {
        send(outgoing.to, std::move(part));
      }
    }
  }

  void reach(const std::vector<Member>& members) {
    listed_.clear();
    for (const Member& member : members) {
      const std::optional<Group> group = multicast_detail::parse_group(member.address);
      if (group.has_value()) add_once(listed_[member.id], *group);
      if (group.has_value() || member.address.empty()) continue;
      warn("node " + to_string(member.id) + ": " + refusal_of(member.address));
    }
  }

  void stop() {
    receiver_ = nullptr;
    runtime_.rest();
    asio::error_code ignored;
    socket_.close(ignored);
  }

  void belong(ClusterId cluster) { envelope_.cluster = cluster; }
  void overhear(Watcher watcher) { watcher_ = std::move(watcher); }
  const MulticastStats& stats() const { return stats_; }

 private:
  static constexpr std::uint32_t kDatagramBytesMax = 65'000;
  static constexpr int kDatagramsInTurnMax = 256;
  static constexpr std::size_t kGuestsMax = 4096;
  static constexpr std::size_t kWarningsMax = 64;

  std::uint64_t parts_bytes_max() const {
    return options_.limits.window_bytes_max + 2ull * options_.limits.frame_bytes_max;
  }

  // --- Sending.

  // One datagram for each group, unless it has very many of the receivers.
  void send(const std::vector<NodeId>& to, std::variant<Part, Want> content) {
    out_.content = std::move(content);
    std::map<Group, std::vector<NodeId>> by_group;
    for (const NodeId id : to) {
      if (const auto listed = listed_.find(id); listed != listed_.end()) {
        for (const Group& group : listed->second) by_group[group].push_back(id);
      } else if (const auto guest = guests_.find(id); guest != guests_.end()) {
        by_group[guest->second].push_back(id);
      }
    }
    for (const auto& [group, ids] : by_group) {
      for (std::span<const NodeId> rest = ids; !rest.empty(); rest = rest.subspan(out_.to.size())) {
        const auto some = rest.first(std::min(rest.size(), multicast_detail::kReceiversMax));
        out_.to.assign(some.begin(), some.end());
        transmit(group);
      }
    }
  }

  void transmit(const Group& group) {
    encode(out_, out_bytes_);
    asio::error_code error;
    socket_.send_to(asio::buffer(out_bytes_), multicast_detail::endpoint_of(group), 0, error);
    ++(error ? stats_.datagrams_unsent : stats_.datagrams_sent);
    if (error && error != asio::error::would_block && error != asio::error::no_buffer_space) {
      warn("cannot send on the interface " + options_.interface + ": " + error.message());
    }
  }

  // --- Receiving.

  void read() {
    socket_.async_receive(asio::buffer(in_bytes_),
                          [self = shared_from_this()](asio::error_code error, std::size_t size) {
                            if (self->receiver_ != nullptr) self->read_all(error, size);
                          });
  }

  // All datagrams that wait make one turn of the node.
  void read_all(asio::error_code error, std::size_t size) {
    std::vector<Received> received;
    for (int count = 1; !error; ++count) {
      take(std::span(in_bytes_).first(size), received);
      if (count == kDatagramsInTurnMax) break;
      size = socket_.receive(asio::buffer(in_bytes_), 0, error);
    }
    ask_for_parts();
    if (receiver_ != nullptr && !received.empty()) receiver_->receive(received);
    if (receiver_ != nullptr) read();
  }

  void take(std::span<const std::byte> bytes, std::vector<Received>& received) {
    ++stats_.datagrams_received;
    Datagram datagram;
    if (!is_from_a_peer(decode(bytes, datagram), datagram)) return;
    const bool is_for_us = std::ranges::count(datagram.to, out_.from) > 0;
    if (is_for_us) note_home(datagram);
    if (const Want* const want = std::get_if<Want>(&datagram.content)) {
      if (!is_for_us) return;
      for (Part& part : splitter_->answer(*want, runtime_.now()))
        send({datagram.from}, std::move(part));
    } else if (is_for_us || watcher_) {
      std::optional<Received> message = message_of(datagram, is_for_us);
      if (!message.has_value()) return;
      is_for_us ? received.push_back(*std::move(message)) : watcher_(*message, datagram.to);
    }
  }

  bool is_from_a_peer(multicast_detail::Reading reading, const Datagram& datagram) {
    if (reading == multicast_detail::Reading::kDamaged) {
      ++stats_.damaged;
    } else if (reading == multicast_detail::Reading::kOtherVersion) {
      ++stats_.strangers;
      warn("a node in the group " + group_ + " has another format version: run the same release");
    } else if (datagram.name != out_.name) {
      ++stats_.strangers;
      warn("a cluster with another name also uses the group " + group_ +
           ". If its nodes should belong to this cluster, give all nodes the same name");
    } else if (datagram.from != out_.from) {
      return true;
    } else if (datagram.process != out_.process) {
      warn("another process also runs as node " + to_string(out_.from) +
           ": stop one of the two, or give it another id");
    }
    return false;
  }

  // So this node can answer a node that is not in its list.
  void note_home(const Datagram& datagram) {
    if (listed_.contains(datagram.from)) return;
    if (guests_.size() >= kGuestsMax) guests_.clear();  // Those that still run will call again.
    guests_[datagram.from] = datagram.home;
  }

  std::optional<Received> message_of(const Datagram& datagram, bool is_for_us) {
    const std::uint64_t refused = joiner_.refused();
    const std::optional<Payload> frame =
        joiner_.add(datagram.from, std::get<Part>(datagram.content), is_for_us, runtime_.now());
    if (joiner_.refused() != refused) {
      ++stats_.frames_refused;
      warn("a message was longer than Limits::frame_bytes_max: raise that limit at this node");
    }
    if (!frame.has_value()) return std::nullopt;
    auto decoded = decode_frame(nullptr, frame->bytes(), options_.limits);
    if (!decoded.ok() || decoded->first.from != datagram.from) {
      ++stats_.damaged;
      return std::nullopt;
    }
    const auto listed = listed_.find(datagram.from);
    const bool reached =
        listed != listed_.end() && std::ranges::count(listed->second, datagram.home) > 0;
    return Received{datagram.from, decoded->first.incarnation, std::move(decoded->second),
                    decoded->first.cluster, reached};
  }

  void ask_for_parts() {
    if (receiver_ == nullptr) return;
    for (auto& [to, want] : joiner_.take_requests(runtime_.now())) send({to}, std::move(want));
    runtime_.wake_at(joiner_.deadline());
  }

  // Later, because send() must not call the receiver.
  void warn(std::string text) {
    if (warned_.size() >= kWarningsMax || !warned_.insert(text).second) return;
    runtime_.post([this, text = std::move(text)]() mutable {
      if (receiver_ != nullptr) receiver_->warn(std::move(text));
    });
  }

  const std::string group_;
  const MulticastOptions options_;
  multicast_detail::UdpSocket socket_;
  AsioRuntime runtime_;
  Receiver* receiver_ = nullptr;  // Between start() and stop().
  Watcher watcher_;
  Envelope envelope_;
  std::map<NodeId, std::vector<Group>> listed_;
  std::map<NodeId, Group> guests_;
  std::optional<multicast_detail::Splitter> splitter_;  // From listen() on.
  multicast_detail::Joiner joiner_;
  Datagram out_;  // Its sender stays the same.
  Bytes out_bytes_;
  Bytes in_bytes_ = Bytes(65'536);
  std::set<std::string> warned_;
  MulticastStats stats_;
};

MulticastCommunicator::MulticastCommunicator(Strand strand, std::string group,
                                             MulticastOptions options)
    : implementation_(std::make_shared<Implementation>(std::move(strand), std::move(group),
                                                       std::move(options))) {}
MulticastCommunicator::~MulticastCommunicator() { implementation_->stop(); }
absl::Status MulticastCommunicator::listen() { return implementation_->listen(); }
const MulticastStats& MulticastCommunicator::stats() const { return implementation_->stats(); }
void MulticastCommunicator::overhear(Watcher watcher) {
  implementation_->overhear(std::move(watcher));
}
void MulticastCommunicator::start(const LocalIdentity& self, Receiver& receiver) {
  implementation_->start(self, receiver);
}
void MulticastCommunicator::belong(ClusterId cluster) { implementation_->belong(cluster); }
void MulticastCommunicator::send(std::span<const Outgoing> turn) { implementation_->send(turn); }
void MulticastCommunicator::reach(const std::vector<Member>& members) {
  implementation_->reach(members);
}
std::string MulticastCommunicator::address_refusal(const std::string& address) const {
  return Implementation::refusal_of(address);
}
void MulticastCommunicator::stop() { implementation_->stop(); }

CommunicatorFactory multicast(std::string group, MulticastOptions options) {
  return [group = std::move(group), options = std::move(options)](
             const HostContext& context) mutable -> absl::StatusOr<std::unique_ptr<Communicator>> {
    options.limits = context.limits;
    auto communicator = std::make_unique<MulticastCommunicator>(context.strand, group, options);
    if (const absl::Status joined = communicator->listen(); !joined.ok()) return joined;
    return communicator;
  };
}

}  // namespace synod
