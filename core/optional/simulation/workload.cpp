#include "simulation/workload.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <synod/hash.hpp>
#include <synod/status.hpp>

#include "protocol/values/text.hpp"

namespace synod::simulation {
namespace {

constexpr std::uint32_t kAttemptsMax = 4;
constexpr std::uint64_t kPatientClient = 500;  // Its number, above those of the others.

}  // namespace

Workload::Workload(World& world, Nodes& nodes, std::uint64_t seed, std::uint64_t entries,
                   bool members_change)
    : world_(world),
      nodes_(nodes),
      prng_(seed),
      entries_(entries),
      members_change_(members_change),
      patient_(world, nodes, kPatientClient, mix(seed), [this]() -> std::optional<std::uint64_t> {
        return ended_ || done() ? std::nullopt : std::optional(next_number());
      }) {
  using std::chrono::milliseconds;
  clients_.resize(1 + prng_.below(8));
  for (Client& client : clients_) client.session = Origin(prng_.next());
  // Some runs are busy, others so slow that many faults strike in them.
  think_max_ = prng_.between(milliseconds(0), milliseconds(40));
  think_max_ *= 1 << prng_.below(5);
  timeout_ = prng_.between(milliseconds(200), milliseconds(5000));
  reads_share_ = static_cast<double>(prng_.below(40)) / 100.0;
  loyalty_ = static_cast<double>(prng_.below(100)) / 100.0;
  sessions_share_ = static_cast<double>(prng_.below(101)) / 100.0;
  session_timeout_ = prng_.between(milliseconds(1000), milliseconds(20'000));
}

void Workload::append_runs() {
  runs_.emplace(world_, nodes_, prng_.next(), [this, left = entries_]() mutable {
    if (done() || left == 0) return std::optional<std::uint64_t>();
    --left;
    return std::optional(extra_number());
  });
}

void Workload::begin() {
  if (runs_.has_value()) runs_->begin();
  for (std::size_t i = 0; i < clients_.size(); ++i) next_after(i, Duration::zero());
  patient_.begin();
}

void Workload::go_on(std::uint64_t entries) {
  entries_ = std::max(entries_, begun_ + entries);
  for (std::size_t i = 0; i < clients_.size(); ++i) next_after(i, Duration::zero());
}

void Workload::end() {
  if (runs_.has_value()) runs_->end();
  if (!std::exchange(ended_, true)) patient_.end();
}

std::uint64_t Workload::outstanding_at(NodeSet nodes) const {
  std::uint64_t count = patient_.outstanding_at(nodes);
  if (runs_.has_value()) count += runs_->outstanding_at(nodes);
  for (const Client& client : clients_) {
    if (client.doing != Doing::kNothing && has(nodes, client.node)) ++count;
  }
  return count;
}

void Workload::next_after(std::size_t client, Duration pause) {
  world_.scheduler.at(world_.scheduler.now().after(pause), [this, client] { next(client); });
}

void Workload::next_soon(std::size_t client) {
  // Now and then a client pauses, perhaps for longer than its session lasts.
  const Duration pause_max = prng_.chance(0.01) ? session_timeout_ * 2 : think_max_;
  next_after(client, prng_.between(Duration::zero(), pause_max));
}

SimulatedNode* Workload::pick_node(const Client& client) {
  const bool stays = client.served_by != NodeId() && prng_.chance(loyalty_);
  SimulatedNode& node = *nodes_[stays ? client.served_by.value() - 1 : prng_.below(nodes_.size())];
  return node.ready() && !node.paused() ? &node : nullptr;
}

void Workload::next(std::size_t index) {
  Client& client = clients_[index];
  if (ended_ || client.doing != Doing::kNothing) return;
  SimulatedNode* node = pick_node(client);
  if (node == nullptr) {
    client.served_by = NodeId();
    next_after(index, std::chrono::milliseconds(20));
    return;
  }
  if (client.attempts > 0) return append(index, *node);
  if (prng_.chance(reads_share_)) return read(index, *node);
  if (begun_ >= entries_) return;
  client.in_session = prng_.chance(sessions_share_) && !std::exchange(client.refused, false);
  if (client.in_session && client.session.row().is_nil()) return open_session(index, *node);
  client.number = ++begun_;
  client.entry = world_.observer->make_entry(client.number);
  if (world_.has_new_entries && client.number % 8 == 0) client.entry.tag = 1;
  client.rounds = draw_rounds(*node);
  if (client.in_session) client.session.name(client.entry);
  append(index, *node);
}

std::uint64_t Workload::begin_operation(Client& client, Doing doing, const SimulatedNode& node) {
  client.doing = doing;
  client.node = node.id();
  if (client.attempts <= 1) client.began_at = world_.scheduler.now();
  return ++client.operation;
}

// Returns false if the client is not waiting for this answer.
bool Workload::end_operation(Client& client, std::uint64_t operation) {
  if (client.doing == Doing::kNothing || client.operation != operation) {
    world_.checker.violation("I17", "a request was answered twice");
    return false;
  }
  client.doing = Doing::kNothing;
  return true;
}

// --- Sessions ------------------------------------------------------------------------------------

void Workload::open_session(std::size_t index, SimulatedNode& node) {
  Client& client = clients_[index];
  const std::uint64_t operation = begin_operation(client, Doing::kOpening, node);
  AppendRequest request;
  request.entry = entry_of(OpenOrigin{client.session.nonce(), session_timeout_});
  request.deadline = node.local_now().after(timeout_);
  request.done = [this, index, operation, &node](const absl::StatusOr<AppendReceipt>& result) {
    Client& opener = clients_[index];
    if (!end_operation(opener, operation)) return;
    if (result.ok()) {
      opener.session.found(node.origin_of(opener.session.nonce()).value_or(OriginId()));
      opener.refused = opener.session.row().is_nil();
      opener.used_at = opener.began_at;
    }
    next_soon(index);
  };
  node.append(std::move(request));
}

// A client that forgot its session, or lost it, opens another. What it sent before may still
// arrive.
void Workload::begin_anew(Client& client) { client.session = Origin(prng_.next()); }

// The least true time in which the clocks of a majority show that `shown` has passed.
Duration Workload::true_time_of(Duration shown) const {
  std::vector<std::int64_t> rates;
  for (const auto& node : nodes_) {
    const bool votes = members_change_ || world_.cluster.find(node->id())->roles.accept;
    if (votes) rates.push_back(1'000'000 + node->drift().drift_ppm);
  }
  std::ranges::sort(rates, std::greater());
  const std::int64_t rate = rates[members_change_ ? 0 : rates.size() / 2];
  return shown * 1'000'000 / rate - std::chrono::milliseconds(1);
}

void Workload::lost_session(const Client& client) const {
  // The session may still exist and only have forgotten the entry.
  if (nodes_[client.node.value() - 1]->origin_of(client.session.nonce()).has_value()) return;
  const Duration silent = world_.scheduler.now().since(client.used_at);
  if (silent < true_time_of(session_timeout_)) {
    world_.checker.violation("I21", "a session ended that was in use " + text::duration(silent) +
                                        " ago, before its time-out of " +
                                        text::duration(session_timeout_));
  }
}

// The same request reaches another node as well, at once or after any time: a client that did not
// wait for an answer, or a network that kept it.
void Workload::send_copy(const Entry& entry, RoundRange rounds) {
  constexpr Duration kLatest = std::chrono::seconds(60);
  const Duration when = prng_.chance(0.5) ? Duration::zero() : prng_.between(Duration(0), kLatest);
  world_.scheduler.at(world_.scheduler.now().after(when), [this, entry, rounds] {
    SimulatedNode& node = *nodes_[prng_.below(nodes_.size())];
    if (ended_ || !node.ready() || node.paused()) return;
    AppendRequest copy;
    copy.entry = entry;
    copy.rounds = rounds;
    copy.deadline = node.local_now().after(timeout_);
    node.append(std::move(copy));
  });
}

// --- Appends -------------------------------------------------------------------------------------

// The rounds may lie in the past, within the window, or beyond it.
RoundRange Workload::draw_rounds(const SimulatedNode& node) {
  if (!reserves_ || !prng_.chance(0.3)) return {};
  const RoundNum first = node.applied().plus(prng_.below(1 + prng_.below(12)));
  return {first, first.plus(prng_.below(4))};
}

void Workload::check_rounds(const Client& client, const EntryId& id) {
  if (client.rounds == RoundRange{}) return;
  ++stats_.reserved;
  const RoundNum effect = world_.checker.effect_of(id);
  if (client.rounds.contains(effect)) return;
  world_.checker.violation("I9", "append " + to_string(id) + " took effect in " +
                                     text::round(effect) + ", outside the rounds that it named");
}

void Workload::append(std::size_t index, SimulatedNode& node) {
  constexpr double kCopies = 0.1;
  constexpr double kUntilCertain = 0.1;
  Client& client = clients_[index];
  ++client.attempts;
  ++stats_.appends;
  const std::uint64_t operation = begin_operation(client, Doing::kAppending, node);
  AppendRequest request;
  request.entry = client.entry;
  request.rounds = client.rounds;
  request.deadline = node.local_now().after(timeout_);
  request.until_certain = prng_.chance(kUntilCertain);
  request.done = [this, index, operation](const absl::StatusOr<AppendReceipt>& result) {
    appended(index, operation, result);
  };
  if (world_.tracing()) {
    world_.tell(Happening::kAppendAsked, node.id(),
                "asked to append " + world_.observer->describe(client.entry));
  }
  world_.observer->on_append({index, node.id(), client.number}, client.entry);
  node.append(std::move(request));
  if (client.in_session && prng_.chance(kCopies)) send_copy(client.entry, client.rounds);
}

void Workload::appended(std::size_t index, std::uint64_t operation,
                        const absl::StatusOr<AppendReceipt>& result) {
  Client& client = clients_[index];
  if (!end_operation(client, operation)) return;
  client.served_by = result.ok() ? client.node : NodeId();
  world_.observer->on_append_answer({index, client.node, client.number}, client.entry, result);
  if (result.ok()) {
    ++stats_.acknowledged;
    if (client.in_session) client.used_at = client.began_at;
    tell_acknowledged(client, result->round);
    world_.checker.on_acknowledged(result->id, result->round);
    check_rounds(client, result->id);
    give_up(client);
    return next_soon(index);
  }
  if (world_.tracing()) {
    world_.tell(
        Happening::kAppendFailed, client.node,
        "failed " + world_.observer->describe(client.entry) + ": " + result.status().ToString());
  }
  const std::optional<AppendError> error = append_error(result.status());
  if (error && error->fate == Fate::kDidNotHappen) {
    if (!error->id.is_nil()) world_.checker.on_failed(error->id, ClientView::kDidNotHappen);
    give_up(client);
    return next_soon(index);
  }
  if (error && error->kind == AppendErrorKind::kSessionEnded) {
    if (client.in_session) lost_session(client);
    begin_anew(client);
  }
  retry_or_go_on(index);
}

void Workload::tell_acknowledged(const Client& client, RoundNum round) const {
  if (!world_.tracing()) return;
  Moment moment{.happening = Happening::kAppendAnswered,
                .node = client.node,
                .text = "acknowledged " + world_.observer->describe(client.entry) + " in r" +
                        to_string(round)};
  moment.first = moment.last = round;
  world_.tell(std::move(moment));
}

// The client stops retrying its entry.
void Workload::give_up(Client& client) {
  client.session.release(client.entry.id);
  client.attempts = 0;
  if (prng_.chance(0.01)) begin_anew(client);
}

// The client may resend an entry of unknown fate under the same id, often to another node. That
// needs a session: without one, a second append would be a new entry.
void Workload::retry_or_go_on(std::size_t index) {
  Client& client = clients_[index];
  const bool has_session = client.in_session && client.entry.id.origin == client.session.row();
  if (!has_session || client.attempts >= kAttemptsMax || prng_.chance(0.4)) give_up(client);
  next_soon(index);
}

// --- Reads ---------------------------------------------------------------------------------------

void Workload::read(std::size_t index, SimulatedNode& node) {
  Client& client = clients_[index];
  const std::uint64_t operation = begin_operation(client, Doing::kReading, node);
  client.bound = world_.checker.read_begins();
  ReadRequest request;
  request.deadline = node.local_now().after(timeout_);
  if (uses_leases_) {
    request.lease = prng_.between(std::chrono::milliseconds(10), std::chrono::seconds(2));
    request.only_by_lease = prng_.chance(0.3);
  }
  request.done = [this, index, operation, &node](const absl::Status& status) {
    if (status.ok() && node.is_on_disk()) return read_database(index, operation, node);
    was_read(index, operation, status, status.ok() ? node.applied() : RoundNum());
  };
  world_.tell(Happening::kReadAsked, node.id(), "asked to read");
  world_.observer->on_read({index, node.id()});
  node.read(std::move(request));
}

void Workload::read_database(std::size_t index, std::uint64_t operation, SimulatedNode& node) {
  const auto seen = std::make_shared<RoundNum>();
  node.read_database(
      timeout_,
      [this, seen, call = ClientCall{index, node.id()}](const DiskReading& reading) {
        *seen = reading.round;
        world_.observer->on_database_read(call, reading);
      },
      [this, seen, index, operation](const absl::Status& status) {
        was_read(index, operation, status, *seen);
      });
}

void Workload::was_read(std::size_t index, std::uint64_t operation, const absl::Status& status,
                        RoundNum applied) {
  Client& client = clients_[index];
  if (!end_operation(client, operation)) return;
  if (status.ok()) {
    ++stats_.reads;
    if (world_.tracing()) {
      world_.tell(Happening::kReadAnswered, client.node, "read after r" + to_string(applied));
    }
    world_.checker.on_read(client.node, client.bound, applied);
    world_.observer->on_read_answer({index, client.node}, applied);
  } else if (world_.tracing()) {
    world_.tell(Happening::kReadFailed, client.node, "no read: " + status.ToString());
  }
  next_soon(index);
}

void Workload::node_died(NodeId node) {
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    Client& client = clients_[i];
    if (client.doing == Doing::kNothing || client.node != node) continue;
    const Doing was = std::exchange(client.doing, Doing::kNothing);
    client.served_by = NodeId();
    was == Doing::kAppending ? retry_or_go_on(i) : next_soon(i);
  }
}

}  // namespace synod::simulation
