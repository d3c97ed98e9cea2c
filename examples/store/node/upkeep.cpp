#include "store/node/upkeep.hpp"

#include "store/keys/work.hpp"

namespace store {
namespace {

constexpr std::chrono::milliseconds kTick(100);
constexpr Time kLogAheadMax = 5000;
constexpr Time kLogBehindMax = 250;

}  // namespace

void Upkeep::start() {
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
    start();
  });
}

void Upkeep::stop() {
  is_stopped_ = true;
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
  const bool is_behind = options_.no_lease && local.time < *now - kLogBehindMax;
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
