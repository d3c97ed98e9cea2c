#include "store/node/upkeep.hpp"

#include <asio/post.hpp>

#include "store/keys/work.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

constexpr Time kLogAheadMax = 5000;
constexpr Time kLogBehindMax = 250;

bool is_loopback(Text host) {
  return host.starts_with("127.") || host == "::1" || host == "localhost";
}

// Where another node can send clients. `member` is this node's address in the cluster.
Address address_for_clients(Address listening, Address member) {
  if (listening.host == "0.0.0.0" && member.host.contains(':')) return {};
  if (listening.host == "0.0.0.0" || listening.host == "::") return {member.host, listening.port};
  return is_loopback(listening.host) && !is_loopback(member.host) ? Address() : listening;
}

}  // namespace

void Upkeep::start(std::string address) {
  address_ = std::move(address);
  courier_.set_receiver([this](std::uint64_t from, Note note) { on_note(from, std::move(note)); });
  await_tick();
}

// A note may end a client's wait, and that must not happen inside a hook of the node.
void Upkeep::on_note(std::uint64_t from, Note note) {
  asio::post(timer_.get_executor(), [this, from, kept = std::move(note)]() mutable {
    if (!is_stopped_) server_.on_note(from, std::move(kept));
  });
}

Outlook Upkeep::outlook() const {
  const synod::ReplicaView view = node_.view();
  Outlook seen{.node = view.id.value(),
               .leader = view.leader.id().value(),
               .is_serving = server_.is_in_service};
  const synod::Member* member = view.cluster != nullptr ? view.cluster->find(view.id) : nullptr;
  const std::string& announced = server_.settings.announced_address;
  Address own;
  if (member != nullptr)
    own = address_for_clients(Address::of(address_), Address::of(member->address));
  if (!announced.empty()) own = Address::of(announced);
  seen.host = own.host;
  seen.port = own.port;
  std::vector<synod::NodeId> heard{view.id};
  for (const synod::PeerStatus& peer : courier_.peers()) {
    const bool is_connected = seen.others[peer.id.value()] = peer.link != synod::PeerLink::kDown;
    if (is_connected && peer.heard_ago < kTick * server_.settings.sentinel_patience_ticks / 2)
      heard.push_back(peer.id);
  }
  seen.hears_quorum = view.cluster != nullptr && view.cluster->has_quorums(heard);
  return seen;
}

void Upkeep::await_tick() {
  timer_.expires_after(kTick);
  timer_.async_wait([this](const asio::error_code&) {
    if (is_stopped_) return;
    backend_.on_tick();
    server_.reporter.on_tick(node_.view().leader.is_self());
    server_.subscriptions.on_break();
    sweep();
    bound_replay();
    watch_leader();
    watch_memory();
    huge_pages_.follow_heap();
    server_.sentinel.on_tick(outlook());
    server_.roll_call.on_tick();
    await_tick();
  });
}

void Upkeep::stop() {
  is_stopped_ = true;
  courier_.set_receiver(nullptr);
  timer_.cancel();
}

// The leader sweeps while keys have expired, or the log's time is wrong.
void Upkeep::sweep() {
  const std::optional<Time> now = clock_.now();
  if (!now.has_value() || is_sweeping_) return;
  const Store::Local& local = node_.local();
  const bool is_ahead = clock_.is_confirmed() && local.time > *now + kLogAheadMax;
  // A machine that was paused with its clocks stamps entries with an old time. This bounds the
  // error.
  const bool is_behind = local.time < *now - kLogBehindMax;
  if (!(is_ahead || is_behind || local.totals.has_expired(*now)) || !node_.view().leader.is_self())
    return;
  is_sweeping_ = true;
  node_.async_append(Store::Entry(Sweep{*now, is_ahead}),
                     [this](const absl::StatusOr<Answer>& swept) {
                       is_sweeping_ = false;
                       if (swept.ok() && node_.local().totals.has_expired(node_.local().time))
                         sweep();
                     });
}

// Synod takes snapshots by the size of the log. But short commands can take long to replay.
void Upkeep::bound_replay() {
  const Store::Local& local = node_.local();
  if (local.work - std::exchange(work_at_tick_, local.work) > 1000 * kMillisecondOfWork) {
    server_.settings.log(
        "slow commands have held up this node; the log of their client's node names them");
  }
  if (local.work - work_at_snapshot_ < 3000 * kMillisecondOfWork + 5 * local.totals.weight) return;
  work_at_snapshot_ = local.work;
  node_.async_take_snapshot([](const auto& /*the node logs a failure*/) {});
}

void Upkeep::watch_leader() {
  const bool is_ready = backend_.overview().is_ready;
  if (!server_.is_stopping && is_ready) server_.is_in_service = true;
  not_ready_ = is_ready ? synod::Duration() : not_ready_ + kTick;
  if (not_ready_ > options_.timeout) server_.on_out_of_service();
  without_leader_ = node_.view().leader.is_known() ? synod::Duration() : without_leader_ + kTick;
  if (without_leader_ > options_.timeout) server_.on_cut_off();
}

void Upkeep::watch_memory() {
  const std::uint64_t weight = node_.local().totals.weight, max = server_.settings.memory_max;
  if (weight < max - max / 10) was_full_ = false;
  if (weight <= max || std::exchange(was_full_, true)) return;
  server_.settings.log(
      "warning: the store is full: remove keys, or raise --max-memory at all nodes");
}

}  // namespace store
