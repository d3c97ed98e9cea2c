#include "service.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <absl/strings/str_join.h>
#include <asio/use_awaitable.hpp>
#include <synod/status.hpp>
#include <synod/status_line.hpp>

#include "common/switches.hpp"

namespace calculator {
namespace {

Reading read_all(const Calculator& state) { return state.answer({}); }

std::string members_line(const synod::ClusterChanged& change) {
  std::string voters;
  std::string learners;
  for (const synod::Member& member : change.cluster->members) {
    std::string& ids = member.roles.accept ? voters : learners;
    ids.append(ids.empty() ? "" : ",").append(synod::to_string(member.id));
  }
  return "voters=" + voters + (learners.empty() ? "" : " learners=" + learners) +
         " from_round=" + synod::to_string(change.from);
}

}  // namespace

Service::Service(synod::Node<Calculator>& node, const ServiceOptions& options)
    : id_(options.id), node_(node), clients_(node, options.clients) {
  const std::vector<std::string>& names = options.decorations;
  has_leases_ = std::ranges::contains(names, "master_leases");
  examples::log_of_node(id_, synod::LogLevel::kInfo,
                        "decorations=" + (names.empty() ? "none" : absl::StrJoin(names, ",")));
  node_.on_event([this](const synod::Event& event) { on(event); });
}

void Service::log(const synod::Event& event, std::string text) const {
  synod::LogRecord record = synod::log_record(id_, event);
  record.level = std::max(record.level, synod::LogLevel::kInfo);
  record.text = std::move(text);
  synod::write_log(std::move(record));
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
  log(change, "status=" + std::string(synod::to_string(change.after)));
}

void Service::on(const synod::Event& event) {
  if (hides_lag_ && std::chrono::steady_clock::now() >= hide_lags_until_) {
    report({.before = synod::Standing::kFollowing, .after = synod::Standing::kLagging});
  }
  if (const auto* applied = std::get_if<synod::Applied>(&event)) {
    const bool is_operation = applied->placed.entry.kind == synod::EntryKind::kState;
    if (is_operation && !applied->skipped.has_value()) ++applied_operations_;
  } else if (const auto* changed = std::get_if<synod::ParticipationChanged>(&event)) {
    is_outsider_ = changed->reason == synod::PassiveReason::kNotMember;
    report_participation(event);
  } else if (const auto* standing = std::get_if<synod::StandingChanged>(&event)) {
    report(*standing);
  } else if (const auto* changed_leader = std::get_if<synod::LeaderChanged>(&event)) {
    if (!is_outsider_) log(event, synod::leader_line(changed_leader->leader));
  } else if (const auto* silence = std::get_if<synod::SilenceChanged>(&event)) {
    log(event, "node " + synod::to_string(silence->node) +
                   (silence->is_silent ? " is silent" : " is heard again"));
  } else if (const auto* warning = std::get_if<synod::Warning>(&event)) {
    log(event, warning->text);
  } else if (std::holds_alternative<synod::FoundingEnded>(event)) {
    log(event, synod::describe(event));
  } else if (const auto* violation = std::get_if<synod::Violation>(&event)) {
    log(event, "violation: " + violation->text);
  } else if (const auto* ejected = std::get_if<synod::Ejected>(&event)) {
    log(event, "ejected round=" + synod::to_string(ejected->round) + ": " + ejected->reason);
  } else if (const auto* installed = std::get_if<synod::Installed>(&event)) {
    log(event, "installed a snapshot of round=" + synod::to_string(installed->round));
  } else if (const auto* members = std::get_if<synod::ClusterChanged>(&event)) {
    log(event, members_line(*members));
  } else if (std::holds_alternative<synod::RemovalComplete>(event)) {
    log(event, "this node was removed, and is no longer needed: stop it, and delete its directory");
  } else if (std::holds_alternative<synod::MandateWon>(event) ||
             std::holds_alternative<synod::MandateLost>(event)) {
    synod::write_log(synod::log_record(id_, event));
  }
}

void Service::report_participation(const synod::Event& event) {
  look([this, event](const synod::NodeStatus& status, std::uint64_t) {
    log(event, synod::participation_line(status));
  });
}

void Service::look(std::function<void(const synod::NodeStatus&, std::uint64_t)> done) {
  node_.async_status([this, done = std::move(done)](const synod::NodeStatus& status) {
    done(status, applied_operations_);
  });
}

asio::awaitable<std::string> Service::answer(std::string line) {
  const Request request = parse_request(line);
  if (const auto* calculation = std::get_if<Calculation>(&request)) {
    co_return co_await answer(*calculation);
  }
  if (const auto* value = std::get_if<Value>(&request)) co_return co_await answer(*value);
  if (const auto* session = std::get_if<Session>(&request)) co_return co_await answer(*session);
  if (const auto* end = std::get_if<End>(&request)) co_return co_await answer(*end);
  if (const auto* status = std::get_if<Status>(&request)) co_return co_await answer(*status);
  if (std::holds_alternative<Help>(request)) co_return std::string(help_line());
  co_return "error " + std::get<NotUnderstood>(request).reason;
}

asio::awaitable<std::string> Service::answer(const Calculation& calculation) {
  synod::AppendOptions options;
  options.timeout = calculation.within;
  options.until_certain = calculation.certain;
  options.session = calculation.as;
  const Operation operation = calculation.operation();
  const absl::StatusOr<Result> result =
      co_await node_.async_append(operation, std::move(options), asio::use_awaitable);
  co_return to_line(operation, result);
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

asio::awaitable<std::string> Service::answer(const Status&) {
  const synod::NodeStatus status = co_await node_.async_status(asio::use_awaitable);
  const synod::ReadOptions stale(synod::kStale);
  const absl::StatusOr<Reading> reading =
      co_await node_.async_read(stale, &read_all, asio::use_awaitable);
  std::optional<Reading> known;
  if (reading.ok()) known = *reading;
  co_return status_line(status, known);
}

}  // namespace calculator
