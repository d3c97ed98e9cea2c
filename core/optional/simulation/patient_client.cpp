#include "simulation/patient_client.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/client_service.hpp>
#include <synod/status.hpp>

#include "requests/serve.hpp"

namespace synod::simulation {

using namespace client_detail;

namespace {

using std::chrono::milliseconds;

constexpr std::uint64_t kLanes = 3;
constexpr Duration kLook = milliseconds(10);
constexpr double kConnectionsLost = 0.02;  // With each request.
constexpr double kCertain = 0.2;
constexpr double kHurries = 0.8;

ClientOptions draw_options(Prng& prng, ClusterId name, std::size_t nodes) {
  ClientOptions options;
  options.cluster = to_string(name);
  options.nodes.assign(nodes, "simulated");
  options.timeout = prng.between(milliseconds(500), milliseconds(10'000));
  options.patience = prng.between(milliseconds(50), milliseconds(1000));
  options.session_timeout = prng.between(milliseconds(1000), milliseconds(60'000));
  return options;
}

// The node that the client has reached, for one request. The client may have given it up by now.
class ReachedNode final : public ClientService {
 public:
  ReachedNode(World& world, SimulatedNode& node, const ClientCall& call, const Entry& entry)
      : world_(world), node_(node), name_(to_string(world.name)), call_(call), entry_(entry) {}

  const std::string& name() const override { return name_; }
  ClusterId cluster() const override { return node_.view().cluster_id; }
  void open_session(SessionOptions options,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override {
    node_.sessions().open(options, deadline(options.within), std::move(done));
  }
  void end_session(SessionId session, const Caller& /*caller*/,
                   absl::AnyInvocable<void(absl::Status)> done) override {
    node_.sessions().end(session, std::move(done));
  }
  void append(const Payload& /*entry*/, AppendOptions options, Done done) override;
  // The simulated client only appends.
  void ask(const Payload& /*query*/, ReadOptions /*options*/, Done done) override {
    done(absl::UnimplementedError("no queries"));
  }

 private:
  [[nodiscard]] Timestamp deadline(Duration within) const {
    return node_.local_now().after(within);
  }

  World& world_;
  SimulatedNode& node_;
  std::string name_;
  ClientCall call_;
  const Entry& entry_;  // As the observer knows it, with its tag.
};

void ReachedNode::append(const Payload& /*entry*/, AppendOptions options, Done done) {
  AppendRequest request;
  request.entry = entry_;
  // To an old program, a new kind looks like an enumerator of its own version.
  const bool knows_kind = entry_.tag <= node_.view().supported.newest.state;
  request.entry.tag = std::max(knows_kind ? entry_.tag : StateVersion{0}, options.needs_version);
  request.deadline = deadline(options.timeout);
  request.until_certain = options.until_certain;
  request.certain_within = options.certain_within;
  if (const auto refusal = node_.sessions().name(*options.session, request)) {
    return done(to_status(*refusal));
  }
  if (entry_.tag > 0) world_.versions_needed[request.entry.id] = entry_.tag;
  world_.observer->on_append(call_, request.entry);
  request.done = [&world = world_, call = call_, entry = request.entry,
                  is_allowed = entry_.tag <= world_.upgraded_to,
                  done = std::move(done)](const absl::StatusOr<AppendReceipt>& result) mutable {
    if (is_allowed && result.status().message().find("needs version") != std::string::npos)
      world.checker.violation("I23", "a node refuses a new kind of entry after the upgrade");
    world.observer->on_append_answer(call, entry, result);
    done(result.ok() ? absl::StatusOr<Payload>(Payload()) : result.status());
  };
  node_.append(std::move(request));
}

}  // namespace

PatientClient::PatientClient(World& world, Nodes& nodes, std::uint64_t number, std::uint64_t seed,
                             NextNumber next_number)
    : world_(world),
      nodes_(nodes),
      number_(number),
      prng_(seed),
      next_number_(std::move(next_number)),
      options_(draw_options(prng_, world.name, nodes.size())),
      requests_(std::in_place, options_, prng_.next()) {}

void PatientClient::keep_order() {
  options_.ordered = true;
  begin_stream();
}

// The session of the last stream ends by its time-out, and its copies may still arrive.
void PatientClient::begin_stream() {
  ++connection_;
  streams_.emplace_back();
  requests_.emplace(options_, prng_.next());
}

void PatientClient::begin() {
  for (std::uint64_t lane = 0; lane < kLanes; ++lane) append_later(lane);
}

void PatientClient::end() {
  for (const Stream& stream : streams_) check_order(stream);
  requests_->close(world_.scheduler.now(), {});
  act();
}

void PatientClient::append_later(std::uint64_t lane) {
  // Order matters only among entries that travel at the same time.
  const bool hurries = options_.ordered && prng_.chance(kHurries);
  const Duration pause = prng_.between(Duration::zero(), milliseconds(hurries ? 3 : 2000));
  world_.scheduler.at(world_.scheduler.now().after(pause), [this, lane] { append(lane); });
}

void PatientClient::append(std::uint64_t lane) {
  if (requests_->is_broken() && !requests_->closed()) {
    if (!waiting_.empty()) return append_later(lane);
    begin_stream();
  }
  const std::optional<std::uint64_t> number = next_number_();
  if (!number.has_value()) return;
  Entry entry = world_.observer->make_entry(*number);
  // A client sends only state entries. The payload's address identifies each one here.
  if (entry.kind != EntryKind::kState || entry.payload.size() == 0) return;
  if (world_.has_new_entries && *number % 2 == 0) entry.tag = 1;
  const StateVersion needs = entry.tag;
  const std::span<const std::byte> bytes = entry.payload.bytes();
  entry.payload =
      Payload::of(Bytes(bytes.begin(), bytes.end()));  // Equal ones may share an address.
  const std::byte* const place = entry.payload.bytes().data();
  const Payload payload = entry.payload;
  waiting_[place] = {*number, lane, std::move(entry)};
  if (options_.ordered) streams_.back()[*number] = EntryId();
  ClientRequestOptions how;
  how.until_certain = prng_.chance(kCertain);
  requests_->append(
      world_.scheduler.now(), payload, how,
      [this, place](const absl::StatusOr<Payload>& result) { ended(place, result); }, needs);
  act();
}

// The library's final result must hold for all copies that it sent.
void PatientClient::ended(const std::byte* entry, const absl::StatusOr<Payload>& result) {
  const Waiting waiting = std::move(waiting_.extract(entry).mapped());
  const EntryId& id = waiting.entry.id;
  if (result.ok()) {
    world_.checker.on_acknowledged(id, RoundNum());
  } else if (append_error(result.status())->fate == Fate::kDidNotHappen && !id.is_nil()) {
    world_.checker.on_failed(id, ClientView::kNeverHappens);
  }
  if (options_.ordered) {
    check_order(streams_.back());
    if (result.ok()) ++acknowledged_in_order_;
  }
  append_later(waiting.lane);
}

void PatientClient::check_order(const Stream& stream) const {
  RoundNum last;  // Of the entry before; max() if that has not taken effect.
  for (const auto& [number, id] : stream) {
    const RoundNum effect = world_.checker.effect_of(id);
    if (effect != RoundNum() && effect <= last) {
      return world_.checker.violation(
          "I10", "append " + to_string(id) + " took effect before an earlier one of its stream");
    }
    last = effect == RoundNum() ? RoundNum::max() : effect;
  }
}

// --- The connection ------------------------------------------------------------------------------

Duration PatientClient::delay() { return prng_.between(Duration(1), milliseconds(5)); }

void PatientClient::act() {
  if (!requests_->complaint().empty()) leave_node(requests_->complaint());
  if (requests_->idle()) return;
  if (!std::exchange(will_look_, true)) {
    world_.scheduler.at(world_.scheduler.now().after(kLook), [this] { look(); });
  }
  while (const Request* request = requests_->next_to_send(world_.scheduler.now())) {
    world_.scheduler.at(
        world_.scheduler.now().after(delay()),
        [this, request = *request, asked = asked_by(*request), connection = connection_] {
          if (connection == connection_) deliver(request, asked);
        });
  }
}

PatientClient::Waiting PatientClient::asked_by(const Request& request) {
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  if (append == nullptr) return {};
  Waiting& waiting = waiting_.at(append->payload.bytes().data());
  waiting.entry.id = {append->entry.session.origin, append->entry.number};
  if (options_.ordered) streams_.back()[waiting.number] = waiting.entry.id;
  waiting.entry.released_below = append->entry.released_below;
  return waiting;
}

void PatientClient::look() {
  will_look_ = false;
  requests_->tick(world_.scheduler.now());
  act();
}

void PatientClient::leave_node(const std::string& why) {
  ++connection_;
  requests_->left_node(why);
  node_ = prng_.below(nodes_.size());
}

void PatientClient::deliver(const Request& request, const Waiting& asked) {
  SimulatedNode& node = *nodes_[node_];
  if (!node.ready()) {
    leave_node("nothing listens there");
    return act();
  }
  if (node.paused()) return;
  ReachedNode reached(world_, node, {number_ + asked.lane, node.id(), asked.number}, asked.entry);
  std::shared_ptr<bool>& token = tokens_[node.id()];
  if (token == nullptr) token = std::make_shared<bool>();
  serve(reached, request,
        [this, &node, token, number = request.number,
         connection = connection_](absl::StatusOr<Payload> result) {
          answer(connection, answer_of(number, node.view().cluster_id, std::move(result)));
        });
  if (prng_.chance(kConnectionsLost)) leave_node("the connection is lost");
}

std::uint64_t PatientClient::outstanding_at(NodeSet nodes) const {
  std::uint64_t count = 0;
  for (const auto& [node, token] : tokens_) {
    if (has(nodes, node)) count += static_cast<std::uint64_t>(token.use_count() - 1);
  }
  return count;
}

void PatientClient::answer(std::uint64_t connection, Answer answer) {
  world_.scheduler.at(world_.scheduler.now().after(delay()),
                      [this, connection, answer = std::move(answer)]() mutable {
                        if (connection != connection_) return;
                        requests_->on(world_.scheduler.now(), std::move(answer));
                        act();
                      });
}

}  // namespace synod::simulation
