#include <synod/multicast_communicator.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/wire.hpp>

#include "base/add_once.hpp"
#include "host/multicast/multicast_parts.hpp"
#include "host/multicast/multicast_seniority.hpp"
#include "host/multicast/multicast_socket.hpp"
#include "host/shared/long_message.hpp"
#include "host/shared/system_seed.hpp"

namespace synod {

class MulticastCommunicator::Implementation : public std::enable_shared_from_this<Implementation> {
  using Datagram = multicast_detail::Datagram;
  using Group = multicast_detail::Group;
  using Part = multicast_detail::Part;
  using Want = multicast_detail::Want;
  using Interest = multicast_detail::Joiner::Interest;

 public:
  Implementation(Strand strand, std::string group, MulticastOptions options)
      : group_(std::move(group)),
        options_(std::move(options)),
        socket_(strand),
        runtime_(std::move(strand)),
        joiner_(options_.limits.frame_bytes_max, parts_bytes_max()) {
    runtime_.on_wake([this] { finish_turn(); });
  }

  static std::string refusal_of(const std::string& address) {
    if (multicast_detail::parse_group(address).has_value()) return {};
    return "\"" + address + "\" is not a multicast group: give one like 239.0.0.1:7000";
  }

  absl::Status listen() {
    const std::optional<Group> home = multicast_detail::parse_group(group_);
    if (!home.has_value()) return absl::InvalidArgumentError(refusal_of(group_));
    const auto interface = multicast_detail::find_interface(options_.interface);
    if (!interface.ok()) return interface.status();
    if (!interface->is_loopback() && !options_.allow_plain) {
      return absl::PermissionDeniedError(
          "other machines can reach the interface " + options_.interface +
          ", and multicast has no TLS: use TCP with TLS, or pass `--insecure` "
          "(MulticastOptions::allow_plain) to let anyone on that network in");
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
    splitter_.emplace(bytes - multicast_detail::kOverheadMax, parts_bytes_max(), system_seed() / 2);
    return absl::OkStatus();
  }

  void start(const LocalIdentity& self, Receiver& receiver) {
    SYNOD_CHECK(socket_.is_open() && receiver_ == nullptr, "start() comes once, after listen()");
    envelope_ = {self.cluster, self.id, self.incarnation};
    out_.name = self.cluster;
    out_.from = self.id;
    out_.process = Incarnation(system_seed());
    receiver_ = &receiver;
    seniority_.emplace(out_.process, runtime_.now());
    do_what_is_due();
    read();
  }

  void send(std::span<const Outgoing> turn) {
    const Timestamp now = runtime_.now();
    if (receiver_ == nullptr || seniority_->is_silent(now)) return;
    splitter_->forget_old(now);
    for (const Outgoing& outgoing : turn) {
      Bytes frame;
      encode_frame(envelope_, outgoing.message, frame);
      if (frame.size() > options_.limits.frame_bytes_max) {
        ++stats_.frames_refused;
        warn(too_long_to_send(outgoing.message, options_.limits));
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
  void become(Incarnation incarnation) { envelope_.incarnation = incarnation; }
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
  void send(const std::vector<NodeId>& to, multicast_detail::Content content) {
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
      warn("cannot send on the interface " + options_.interface + ": " + error.message() +
           ". Check the interface; the node keeps trying");
      join_again();
    }
  }

  // The interface may have a new address, or may have been made anew. The old socket's read ends
  // with an error, and the next one uses the new socket.
  void join_again() {
    if (runtime_.now() < join_again_at_) return;
    join_again_at_ = runtime_.now().after(std::chrono::seconds(1));
    const auto interface = multicast_detail::find_interface(options_.interface);
    multicast_detail::UdpSocket fresh(runtime_.strand());
    if (interface.ok() && !join(fresh, out_.home, *interface)) std::swap(socket_, fresh);
  }

  // --- Receiving.

  void read() {
    socket_.async_receive(asio::buffer(in_bytes_),
                          [self = shared_from_this()](asio::error_code error, std::size_t size) {
                            if (self->receiver_ != nullptr) self->read_all(error, size);
                          });
  }

  // The node handles the waiting datagrams in one turn.
  void read_all(asio::error_code error, std::size_t size) {
    for (int count = 1; !error; ++count) {
      take(std::span(in_bytes_).first(size));
      if (count == kDatagramsInTurnMax) break;
      size = socket_.receive(asio::buffer(in_bytes_), 0, error);
    }
    finish_turn();
    if (receiver_ != nullptr) read();
  }

  void take(std::span<const std::byte> bytes) {
    ++stats_.datagrams_received;
    Datagram datagram;
    if (!is_from_a_peer(decode(bytes, datagram), datagram)) return;
    if (seniority_->is_silent(runtime_.now())) return;
    const bool is_own = is_for_this_node(datagram);
    if (is_own) note_home(datagram);
    if (const Want* const want = std::get_if<Want>(&datagram.content)) {
      if (is_own) answer(datagram, *want);
    } else if (!std::holds_alternative<multicast_detail::Presence>(datagram.content)) {
      const Interest other = watcher_ ? Interest::kWatched : Interest::kNone;
      joiner_.add(datagram, is_own ? Interest::kOwn : other, runtime_.now());
      take_frames();
    }
  }

  bool is_for_this_node(const Datagram& datagram) const {
    return std::ranges::contains(datagram.to, out_.from);
  }

  void answer(const Datagram& request, const Want& want) {
    auto parts = splitter_->answer(want, request.home, runtime_.now());
    if (!parts.has_value()) return send({request.from}, multicast_detail::Gone{want.frame});
    for (Part& part : *parts) send({request.from}, std::move(part));
  }

  bool is_from_a_peer(multicast_detail::Reading reading, const Datagram& datagram) {
    if (reading == multicast_detail::Reading::kDamaged) {
      ++stats_.damaged;
    } else if (reading == multicast_detail::Reading::kOtherVersion) {
      ++stats_.strangers;
      warn("a node in the group " + group_ +
           " has another format version: upgrade one release at a time");
    } else if (datagram.name != out_.name) {
      ++stats_.strangers;
      warn("a cluster with another name also uses the group " + group_ +
           ". If its nodes should belong to this cluster, give all nodes the same name");
    } else if (datagram.from != out_.from) {
      return true;
    } else if (datagram.process != out_.process) {
      seniority_->heard(datagram, runtime_.now());
      warn("another process also runs as node " + to_string(out_.from) + " in the group " + group_ +
           ", so one of them keeps silent. Stop one of the two, and keep its directory. If they "
           "belong to two clusters, give these different names or groups");
      if (seniority_->is_silent(runtime_.now())) {
        warn(
            "this process keeps silent while it hears the other one. If the cluster works, stop "
            "this one. Otherwise it may need this one's vote: stop the other one");
      }
    }
    return false;
  }

  // Remembers the sender's group, so that this node can answer a node that is not in its list.
  void note_home(const Datagram& datagram) {
    if (listed_.contains(datagram.from)) return;
    if (guests_.size() >= kGuestsMax) guests_.clear();  // Those that still run will call again.
    guests_[datagram.from] = datagram.home;
  }

  void take_frames() {
    if (joiner_.take_refusal()) {
      ++stats_.frames_refused;
      warn("a message was longer than Limits::frame_bytes_max, " +
           std::to_string(options_.limits.frame_bytes_max) +
           " bytes: raise that limit at all nodes");
    }
    for (const Datagram& datagram : joiner_.take_frames()) {
      std::optional<Received> message = message_of(datagram);
      if (!message.has_value()) continue;
      if (is_for_this_node(datagram)) {
        received_.push_back(*std::move(message));
      } else if (watcher_) {
        watcher_(*message, datagram.to);
      }
    }
  }

  std::optional<Received> message_of(const Datagram& datagram) {
    auto decoded =
        decode_frame(nullptr, std::get<Part>(datagram.content).bytes.bytes(), options_.limits);
    if (!decoded.ok() || decoded->first.from != datagram.from) {
      ++stats_.damaged;
      return std::nullopt;
    }
    const Envelope& sender = decoded->first;
    notice_other_cluster(sender.cluster);
    const auto listed = listed_.find(sender.from);
    const bool reached =
        listed != listed_.end() && std::ranges::contains(listed->second, datagram.home);
    return Received{sender.from, sender.incarnation, std::move(decoded->second), sender.cluster,
                    reached};
  }

  // Warns here, because the node drops such messages silently.
  void notice_other_cluster(ClusterId other) {
    const ClusterId own = envelope_.cluster;
    if (other == own || other == out_.name || own == out_.name) return;
    ++stats_.strangers;
    warn("this node belongs to cluster " + to_string(own) + ", but cluster " + to_string(other) +
         " has the same name and also uses the group " + group_ +
         ". If they should be one cluster, one of them was founded by mistake: stop the nodes of "
         "that one, and delete nothing before you know which one has your data");
  }

  void finish_turn() {
    if (receiver_ == nullptr) return;
    do_what_is_due();
    std::vector<Received> received = std::exchange(received_, {});
    if (receiver_ != nullptr && !received.empty()) receiver_->receive(received);
  }

  void do_what_is_due() {
    const Timestamp now = runtime_.now();
    if (const auto presence = seniority_->take_presence(now)) {
      out_.to.clear();
      out_.content = *presence;
      transmit(out_.home);
    }
    for (auto& [to, want] : joiner_.take_requests(now)) send({to}, std::move(want));
    take_frames();
    runtime_.wake_at(std::min(joiner_.deadline(), seniority_->deadline()));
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
  std::optional<multicast_detail::Seniority> seniority_;  // From start() on.
  std::vector<Received> received_;                        // In this turn.
  Timestamp join_again_at_;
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
void MulticastCommunicator::become(Incarnation incarnation) {
  implementation_->become(incarnation);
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
