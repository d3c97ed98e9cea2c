#include "service.hpp"

#include <utility>
#include <variant>

#include <asio/bind_executor.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <synod/status.hpp>

namespace calculator {
namespace {

Reading read_all(const Calculator& state) { return state.answer({}); }

}  // namespace

Service::Service(asio::io_context& io, ServiceOptions options, std::function<void(std::string)> log)
    : log_(std::move(log)),
      node_(io, std::move(options.node), synod::tcp(std::move(options.address)),
            synod::journal(std::move(options.directory))),
      clients_(node_, {.clients_max = options.clients_max}) {
  decorate(std::move(options.decorations));
  observe();
}

void Service::decorate(synod::DecorationList decorations) {
  std::string names;
  for (const auto& each : decorations)
    names += (names.empty() ? "" : ",") + std::string(each->name());
  log_("decorations=" + (names.empty() ? "none" : names));
  has_leases_ = names.find("master_leases") != std::string::npos;
  verification_ = verification_in(decorations);
  synod::decorate_with(node_, std::move(decorations));
}

void Service::observe() {
  node_.on_event([this](const synod::Event& event) { on(event); });
}

// A node that catches up may begin and cease to lag many times a second. A lag that begins soon
// after another is logged only if it lasts.
void Service::report(const synod::StandingChanged& change) {
  using synod::Standing;
  const auto now = std::chrono::steady_clock::now();
  if (change.before == Standing::kFollowing && change.after == Standing::kLagging) {
    hides_lag_ = now < hide_lags_until_;
    if (hides_lag_) return;
    hide_lags_until_ = now + std::chrono::seconds(10);
  } else if (std::exchange(hides_lag_, false) && change.after == Standing::kFollowing) {
    return;
  }
  log_("status=" + std::string(synod::to_string(change.after)));
}

void Service::on(const synod::Event& event) {
  if (hides_lag_ && std::chrono::steady_clock::now() >= hide_lags_until_) {
    report({.before = synod::Standing::kFollowing, .after = synod::Standing::kLagging});
  }
  if (std::holds_alternative<synod::ParticipationChanged>(event)) {
    report_participation();
  } else if (const auto* standing = std::get_if<synod::StandingChanged>(&event)) {
    report(*standing);
  } else if (const auto* changed_leader = std::get_if<synod::LeaderChanged>(&event)) {
    log_(leader_line(changed_leader->leader));
  } else if (const auto* silence = std::get_if<synod::SilenceChanged>(&event)) {
    log_("node " + synod::to_string(silence->node) + (silence->is_silent ? " is silent" : " is heard again"));
  } else if (const auto* warning = std::get_if<synod::Warning>(&event)) {
    log_("warning: " + warning->text);
  } else if (const auto* violation = std::get_if<synod::Violation>(&event)) {
    log_("violation: " + violation->text);
  } else if (const auto* ejected = std::get_if<synod::Ejected>(&event)) {
    log_("ejected round=" + synod::to_string(ejected->round) + ": " + ejected->reason);
  } else if (const auto* installed = std::get_if<synod::Installed>(&event)) {
    log_("installed a snapshot of round=" + synod::to_string(installed->round));
  }
}

void Service::report_participation() {
  node_.async_status([this](const synod::NodeStatus& status) { log_(participation_line(status)); });
}

asio::awaitable<absl::Status> Service::start() {
  co_return co_await node_.async_start(asio::use_awaitable);
}

asio::awaitable<absl::Status> Service::shut_down() {
  co_return co_await node_.async_shut_down(asio::use_awaitable);
}

asio::awaitable<absl::Status> Service::wait_stopped() {
  co_return co_await node_.async_wait_stopped(asio::use_awaitable);
}

asio::awaitable<std::string> Service::answer(std::string line) {
  const Request request = parse_request(line);
  if (const auto* calculation = std::get_if<Calculation>(&request)) {
    co_return co_await answer(*calculation);
  }
  if (const auto* value = std::get_if<Value>(&request)) co_return co_await answer(*value);
  if (const auto* session = std::get_if<Session>(&request)) co_return co_await answer(*session);
  if (const auto* end = std::get_if<End>(&request)) co_return co_await answer(*end);
  if (const auto* leader = std::get_if<Leader>(&request)) co_return co_await answer(*leader);
  if (const auto* verify = std::get_if<Verify>(&request)) co_return co_await answer(*verify);
  if (const auto* status = std::get_if<Status>(&request)) co_return co_await answer(*status);
  if (const auto* snapshot = std::get_if<Snapshot>(&request)) co_return co_await answer(*snapshot);
  if (std::holds_alternative<Help>(request)) co_return std::string(help_line());
  co_return "error " + std::get<NotUnderstood>(request).reason;
}

// What is passed to the node is named before: g++ 12 frees twice what is made inside a co_await.
asio::awaitable<std::string> Service::answer(const Calculation& calculation) {
  synod::AppendOptions options;
  options.timeout = calculation.within;
  options.until_certain = calculation.certain;
  options.session = calculation.as;
  Operation operation(calculation.kind, calculation.operand);
  const absl::StatusOr<Result> result = co_await node_.async_append(
      std::move(operation), std::move(options), asio::use_awaitable);
  co_return result.ok() ? to_line(*result) : failed_operation(result.status());
}

asio::awaitable<std::string> Service::answer(const Session&) {
  const absl::StatusOr<synod::SessionId> session =
      co_await node_.async_open_session(asio::use_awaitable);
  co_return session.ok() ? "ok session=" + synod::to_string(*session)
                         : failed_request(session.status());
}

asio::awaitable<std::string> Service::answer(const End& end) {
  const absl::Status ended = co_await node_.async_end_session(end.session, asio::use_awaitable);
  co_return ended.ok() ? "ok end=" + synod::to_string(end.session) : failed_request(ended);
}

asio::awaitable<std::string> Service::answer(const Value& value) {
  if (value.consistency == synod::kByLease && !has_leases_)
    co_return "failed start all nodes with --lease";
  synod::ReadOptions options(value.consistency);
  options.timeout = value.within;
  const absl::StatusOr<Reading> reading =
      co_await node_.async_read(options, &read_all, asio::use_awaitable);
  co_return reading.ok() ? to_line(*reading) : failed_request(reading.status());
}

asio::awaitable<std::string> Service::answer(const Leader& leader) {
  if (leader.successor != synod::NodeId()) {
    const absl::Status done =
        co_await node_.async_transfer_leadership(leader.successor, asio::use_awaitable);
    if (!done.ok()) co_return failed_request(done);
  }
  const synod::NodeStatus status = co_await node_.async_status(asio::use_awaitable);
  co_return "ok " + leader_line(status.leader);
}

asio::awaitable<std::string> Service::answer(const Verify&) {
  if (verification_ == nullptr) co_return "failed start all nodes with --with verification";
  const synod::NodeStatus before = co_await node_.async_status(asio::use_awaitable);
  verify_now(*verification_);
  asio::steady_timer pause(node_.get_executor());
  for (int look = 0; look < 400; ++look) {
    if (const auto line = verdict_line(*verification_, before.applied)) co_return *line;
    pause.expires_after(std::chrono::milliseconds(10));
    co_await pause.async_wait(asio::use_awaitable);
  }
  co_return "failed no result in 4 seconds: check that a node leads, and that all have --with verification";
}

asio::awaitable<std::string> Service::answer(const Status&) {
  const synod::NodeStatus status = co_await node_.async_status(asio::use_awaitable);
  const synod::ReadOptions stale(synod::kStale);
  const absl::StatusOr<Reading> reading =
      co_await node_.async_read(stale, &read_all, asio::use_awaitable);
  std::optional<Reading> known;
  if (reading.ok()) known = *reading;
  co_return status_line(status, known);
}

asio::awaitable<std::string> Service::answer(const Snapshot&) {
  const absl::StatusOr<synod::SavedSnapshot> taken =
      co_await node_.async_take_snapshot(asio::use_awaitable);
  if (!taken.ok()) co_return failed_request(taken.status());
  co_return "ok snapshot round=" + synod::to_string(taken->round);
}

}  // namespace calculator
