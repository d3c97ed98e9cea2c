#include <synod/simulation/simulated_network.hpp>

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/wire.hpp>

#include "simulation/mutation.hpp"

namespace synod::simulation {

namespace {

// Roughly exponential. Uses only integers, so that every machine gets the same result.
Duration exponential(Prng& prng, Duration mean) {
  const std::uint64_t draw = prng.next() | 1;
  const auto zeros = static_cast<std::uint64_t>(std::countl_zero(draw));
  const std::uint64_t fraction = (draw << zeros >> 47) & 0xffff;
  constexpr std::uint64_t kLogarithmOfTwo = 45426;  // In 65536ths.
  const std::uint64_t bits = (zeros << 16) + 0x10000 - fraction;
  const std::uint64_t share = bits * kLogarithmOfTwo >> 16;
  return Duration(mean.count() * static_cast<std::int64_t>(share) >> 16);
}

constexpr std::size_t kHeldMax = 10'000;
constexpr Duration kQueueingMax = std::chrono::seconds(5);

}  // namespace

// One life of a node on the network.
class SimulatedNetwork::Endpoint final : public Communicator {
 public:
  Endpoint(SimulatedNetwork& network, NodeId place, Places list)
      : network_(network), place_(place), list_(std::move(list)) {}
  ~Endpoint() override { stop(); }

  void start(const LocalIdentity& self, Receiver& receiver) override {
    self_ = self;
    receiver_ = &receiver;
    network_.port(place_).endpoint = this;
  }

  void belong(ClusterId cluster) override { self_.cluster = cluster; }
  [[nodiscard]] bool can_become() const override { return true; }
  void become(Incarnation incarnation) override { self_.incarnation = incarnation; }

  void send(std::span<const Outgoing> turn) override {
    if (receiver_ == nullptr) return;
    for (const Outgoing& outgoing : turn) {
      auto frame = std::make_shared<Bytes>();
      encode_frame({self_.cluster, self_.id, self_.incarnation}, outgoing.message, *frame);
      const Frame shared = std::move(frame);
      for (const NodeId to : outgoing.to) {
        network_.carry({place_, place_of(to), 0, shared}, outgoing.message);
      }
    }
  }

  void reach(const std::vector<Member>& /*members*/) override {}

  void on_silence(NodeId node, Duration /*silence*/) override {
    const NodeId there = place_of(node);
    if (there.value() < network_.ports_.size()) network_.swallow(place_, there, false);
  }

  void stop() override {
    if (receiver_ == nullptr) return;
    receiver_ = nullptr;
    if (network_.port(place_).endpoint == this) network_.port(place_).endpoint = nullptr;
  }

  // Refuses a sender with this node's id, and a second process of an id while the first is
  // connected. The receiver checks the sender's cluster.
  [[nodiscard]] bool admits(NodeId from, const Envelope& sender) const {
    return sender.from != self_.id && !is_taken(from, sender);
  }
  void receive(NodeId from, Received& received) {
    received.reached = address_of(received.from) == from;
    if (from != received.from || !heard_at_.empty()) heard_at_[received.from] = from;
    if (network_.gather_max_ == Duration::zero()) return receiver_->receive({&received, 1});
    gathered_.push_back(std::move(received));
    if (gathered_.size() == 1) hand_over_later();
  }
  void gone(NodeId node) { receiver_->gone(node); }

 private:
  // This endpoint may be gone by then.
  void hand_over_later() {
    const Duration wait = network_.prng_.between(Duration::zero(), network_.gather_max_);
    network_.scheduler_.at(network_.scheduler_.now().after(wait), *network_.port(place_).lane,
                           [&network = network_, place = place_] {
                             if (Endpoint* there = network.port(place).endpoint) there->hand_over();
                           });
  }
  void hand_over() {
    std::vector<Received> turn = std::exchange(gathered_, {});
    if (turn.empty()) return;
    network_.stats_.gathered += turn.size() - 1;
    receiver_->receive(turn);
  }
  [[nodiscard]] NodeId address_of(NodeId node) const {
    const auto listed = list_.find(node);
    return listed == list_.end() ? node : listed->second;
  }
  // The endpoint that answers as `node` at `place`, or null.
  [[nodiscard]] const Endpoint* found_at(NodeId place, NodeId node) const {
    const bool exists = place.value() < network_.ports_.size();
    const Endpoint* const there = exists ? network_.port(place).endpoint : nullptr;
    return there != nullptr && there->self_.id == node ? there : nullptr;
  }
  // Models a lasting connection, which only the process at the node's address can displace.
  [[nodiscard]] bool is_taken(NodeId from, const Envelope& sender) const {
    const NodeId address = address_of(sender.from);
    const auto heard = heard_at_.find(sender.from);
    const NodeId first = heard == heard_at_.end() ? address : heard->second;
    if (from == first || from == address) return false;
    const Endpoint* const there = found_at(first, sender.from);
    return there != nullptr && there->self_.cluster == sender.cluster;
  }
  // Prefers the process at the node's address to one that called from elsewhere.
  [[nodiscard]] NodeId place_of(NodeId node) const {
    const NodeId address = address_of(node);
    const auto heard = heard_at_.find(node);
    if (heard == heard_at_.end() || found_at(address, node) != nullptr) return address;
    return network_.port(heard->second).endpoint == nullptr ? address : heard->second;
  }

  SimulatedNetwork& network_;
  NodeId place_;
  Places list_;
  Places heard_at_;  // Empty while each sender's place equals its id.
  LocalIdentity self_;
  Receiver* receiver_ = nullptr;
  std::vector<Received> gathered_;
};

SimulatedNetwork::SimulatedNetwork(Scheduler& scheduler, std::uint64_t seed,
                                   NetworkConditions conditions, const Limits& limits)
    : scheduler_(scheduler), prng_(seed), conditions_(conditions), limits_(limits) {}

SimulatedNetwork::~SimulatedNetwork() = default;

void SimulatedNetwork::add(NodeId place, Lane& lane) {
  SYNOD_CHECK(place.value() > 0 && place.value() < 1000, "places are small numbers");
  if (ports_.size() <= place.value()) ports_.resize(place.value() + 1);
  for (Port& each : ports_) each.to.resize(ports_.size());
  port(place).lane = &lane;
}

std::unique_ptr<Communicator> SimulatedNetwork::connect(NodeId place, Places list) {
  return std::make_unique<Endpoint>(*this, place, std::move(list));
}

SimulatedNetwork::Port& SimulatedNetwork::port(NodeId place) { return ports_[place.value()]; }

void SimulatedNetwork::set_conditions(NodeId from, NodeId to,
                                      std::optional<NetworkConditions> conditions) {
  link(from, to).conditions = conditions;
}

void SimulatedNetwork::cut(NodeId from, NodeId to, bool is_cut, std::uint8_t layer) {
  const auto bit = static_cast<std::uint8_t>(1u << layer);
  std::uint8_t& cut_by = link(from, to).cut_by;
  cut_by = static_cast<std::uint8_t>(is_cut ? cut_by | bit : cut_by & ~bit);
}

bool SimulatedNetwork::is_cut(NodeId from, NodeId to) const {
  return ports_[from.value()].to[to.value()].cut_by != 0;
}

bool SimulatedNetwork::is_sound(NodeId from, NodeId to) const {
  const Link& way = ports_[from.value()].to[to.value()];
  const NetworkConditions& now = way.conditions ? *way.conditions : conditions_;
  const bool loses = now.loss > 0 || now.bursts > 0 || now.mutations > 0;
  const bool delays = now.stragglers > 0 || now.bytes_per_second > 0 ||
                      now.delay_min + now.delay_mean > std::chrono::milliseconds(5);
  return way.cut_by == 0 && !way.clogged && !loses && !delays;
}

void SimulatedNetwork::mend_all(std::uint8_t layer) {
  for (std::size_t from = 0; from < ports_.size(); ++from) {
    for (std::size_t to = 0; to < ports_.size(); ++to) cut(NodeId(from), NodeId(to), false, layer);
  }
}

void SimulatedNetwork::clog(NodeId from, NodeId to, bool is_clogged) {
  Link& clogged = link(from, to);
  clogged.clogged = is_clogged;
  if (is_clogged) return;
  for (Passage& passage : std::exchange(clogged.held, {})) {
    schedule(std::move(passage), conditions_.delay_min);
  }
}

void SimulatedNetwork::swallow(NodeId one, NodeId other, bool swallows) {
  constexpr std::uint8_t kConnectionLayer = 6;
  cut(one, other, swallows, kConnectionLayer);
  cut(other, one, swallows, kConnectionLayer);
}

void SimulatedNetwork::heal(NodeId from, NodeId to) {
  clog(from, to, false);
  link(from, to) = Link{};
  link(from, to).conditions = NetworkConditions{};
}

void SimulatedNetwork::close_connections(NodeId place, NodeId node) {
  for (std::size_t i = 1; i < ports_.size(); ++i) {
    const NodeId other(i);
    if (other != place && !is_cut(place, other) && !is_cut(other, place)) report_gone(other, node);
  }
}

void SimulatedNetwork::report_gone(NodeId place, NodeId node) {
  if (port(place).endpoint == nullptr) return;
  // The end of the connection, a new call, and its refusal.
  const Timestamp due = scheduler_.now().after(3 * delay(conditions_));
  scheduler_.at(due, *port(place).lane, [this, place, node] {
    if (Endpoint* const there = port(place).endpoint) there->gone(node);
  });
}

void SimulatedNetwork::carry(Passage passage, const Message& message) {
  if (passage.to.value() >= ports_.size() || port(passage.to).lane == nullptr) return;
  passage.number = ++stats_.sent;
  tell(Happening::kSent, passage, &message);
  Link& way = link(passage.from, passage.to);
  const NetworkConditions& conditions = way.conditions ? *way.conditions : conditions_;
  if (way.cut_by != 0) {
    ++stats_.cut;
    tell(Happening::kCut, passage, &message);
  } else if (way.clogged) {
    ++stats_.held;
    if (way.held.size() >= kHeldMax) return tell(Happening::kLost, passage, &message);
    way.held.push_back(std::move(passage));
  } else if (loses(way, conditions)) {
    ++stats_.lost;
    tell(Happening::kLost, passage, &message);
  } else if (prng_.chance(conditions.mutations)) {
    mutate_over(conditions, passage);
  } else {
    send_over(way, conditions, std::move(passage));
  }
}

bool SimulatedNetwork::loses(Link& link, const NetworkConditions& conditions) {
  if (scheduler_.now() < link.lost_until) return true;
  if (prng_.chance(conditions.bursts)) {
    ++stats_.bursts;
    link.lost_until =
        scheduler_.now().after(prng_.between(Duration::zero(), conditions.burst_length));
  }
  return prng_.chance(conditions.loss);
}

Duration SimulatedNetwork::delay(const NetworkConditions& conditions) {
  return conditions.delay_min + exponential(prng_, conditions.delay_mean);
}

Duration SimulatedNetwork::queueing(Link& link, const NetworkConditions& conditions,
                                    std::size_t bytes) {
  if (conditions.bytes_per_second == 0) return Duration::zero();
  const Duration takes(static_cast<std::int64_t>(bytes * 1'000'000 / conditions.bytes_per_second));
  const Timestamp now = scheduler_.now();
  if (link.busy_until > now) ++stats_.queued;
  link.busy_until = std::max(link.busy_until, now).after(takes);
  return link.busy_until.since(now);
}

void SimulatedNetwork::send_over(Link& link, const NetworkConditions& conditions, Passage passage) {
  // Models a bounded send queue: drops a frame that would wait too long.
  const Duration waits = queueing(link, conditions, passage.frame->size());
  if (waits > kQueueingMax) {
    link.busy_until = scheduler_.now().after(kQueueingMax);
    ++stats_.lost;
    return tell(Happening::kLost, passage);
  }
  if (prng_.chance(conditions.duplication)) {
    ++stats_.duplicated;
    tell(Happening::kDuplicated, passage);
    const int slower = static_cast<int>(1 + prng_.below(20));
    schedule(passage, slower * delay(conditions));
  }
  if (prng_.chance(conditions.replays)) {
    ++stats_.replayed;
    tell(Happening::kDuplicated, passage);
    Passage replay = passage;
    replay.is_late = true;
    schedule(std::move(replay), prng_.between(Duration::zero(), conditions.replay_delay));
  }
  Duration first = delay(conditions) + waits;
  if (prng_.chance(conditions.stragglers)) {
    ++stats_.stragglers;
    passage.is_late = true;
    first += prng_.between(Duration::zero(), conditions.straggler_delay);
  }
  schedule(std::move(passage), first);
}

void SimulatedNetwork::schedule(Passage passage, Duration delay) {
  Lane& lane = *port(passage.to).lane;
  scheduler_.at_any_life(scheduler_.now().after(delay), lane,
                         [this, passage = std::move(passage)] { deliver(passage); });
}

void SimulatedNetwork::deliver(const Passage& passage) {
  const Frame& frame = passage.frame;
  Endpoint* endpoint = port(passage.to).endpoint;
  if (endpoint == nullptr) {
    ++stats_.receiver_down;
    return tell(Happening::kReceiverDown, passage);
  }
  auto decoded = decode_frame(frame, *frame, limits_);
  if (!decoded.ok() || !endpoint->admits(passage.from, decoded->first)) {
    ++stats_.refused;
    return tell(Happening::kRefused, passage);
  }
  ++stats_.delivered;
  const Envelope& envelope = decoded->first;
  Received received{envelope.from, envelope.incarnation, std::move(decoded->second),
                    envelope.cluster, false};
  if (passage.is_late && std::holds_alternative<protocol::Prepare>(received.message))
    ++stats_.late_prepares;
  tell(Happening::kDelivered, passage, &received.message);
  if (observer_) observer_(passage.from, passage.to, received, *frame);
  endpoint->receive(passage.from, received);
}

// Only decodes the mutated frame. The decoder must refuse it unless its checksums were mended.
void SimulatedNetwork::deliver_changed(const Passage& passage, bool mended) {
  const auto decoded = decode_frame(passage.frame, *passage.frame, limits_);
  if (!decoded.ok()) {
    ++stats_.refused;
    tell(Happening::kRefused, passage);
  } else if (!mended) {
    ++stats_.forged;
  }
}

void SimulatedNetwork::mutate_over(const NetworkConditions& conditions, const Passage& passage) {
  ++stats_.mutated;
  const bool mended = prng_.chance(0.5);
  stats_.mended += mended ? 1 : 0;
  auto changed = std::make_shared<Bytes>(*passage.frame);
  mutate_frame(prng_, mended, *changed);
  if (*changed == *passage.frame) return tell(Happening::kLost, passage);  // Drop it.
  Passage arriving{passage.from, passage.to, passage.number, std::move(changed)};
  scheduler_.at_any_life(
      scheduler_.now().after(delay(conditions)), *port(passage.to).lane,
      [this, mended, arriving = std::move(arriving)] { deliver_changed(arriving, mended); });
}

}  // namespace synod::simulation
