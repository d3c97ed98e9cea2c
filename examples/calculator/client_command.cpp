#include "client_command.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <optional>
#include <ostream>
#include <span>
#include <string_view>
#include <thread>
#include <utility>
#include <variant>

#include <synod/blocking_client.hpp>
#include <synod/origin.hpp>
#include <synod/text.hpp>

#include "answers.hpp"
#include "common/backlog.hpp"
#include "common/prompt.hpp"
#include "common/switches.hpp"
#include "connection.hpp"
#include "lines.hpp"

namespace calculator {
namespace {

synod::ClientOptions options_of(const ClientCommand& command) {
  synod::ClientOptions options;
  for (const examples::HostAndPort& node : command.nodes) {
    const bool is_v6 = node.host.contains(':');
    options.nodes.push_back((is_v6 ? '[' + node.host + ']' : node.host) + ':' + node.port);
  }
  options.cluster = command.cluster.name;
  options.cluster_id = command.cluster.id;
  options.timeout = command.timeout;
  options.tls = command.tls;
  options.allow_plain = command.allow_plain;
  // Short, because a client that is killed leaves its session open.
  options.session_timeout = std::clamp<synod::Duration>(
      2 * command.timeout, std::chrono::seconds(30), synod::kSessionTimeoutMax);
  if (command.verbosity > 0) options.trace = examples::log_line;
  return options;
}

// How much longer than the node tries the client waits for its answer.
constexpr std::chrono::milliseconds kGrace(500);
constexpr std::chrono::milliseconds kPauseAfterFailure(50);
const std::string kNoAnswer = "failed no node of the cluster answered in time";
const std::string kNoFate =
    "unknown no node answered in time: the operation may have an effect. Repeat it with the same "
    "number or id to find out";

class Client {
 public:
  Client(const ClientCommand& command, std::ostream& out, std::ostream& log)
      : options_(options_of(command)),
        lines_(command),
        timeout_(command.timeout),
        uses_tls_(command.tls != nullptr),
        out_(out),
        log_(log) {}

  void take(const std::string& line) {
    const bool is_cut_off = line.size() > examples::kLineBytesMax;
    const Request request =
        is_cut_off ? NotUnderstood{"the line is too long"} : parse_request(line);
    const auto* const calculation = std::get_if<Calculation>(&request);
    const auto* const value = std::get_if<Value>(&request);
    const bool is_plain = calculation != nullptr && !calculation->as.has_value() &&
                          calculation->operation().is_plain();
    if (is_plain && calculation->within == synod::Duration::zero() && !calculation->certain)
      return backlog_.add(calculation->operation(), line.size());
    settle();
    if (const auto* wrong = std::get_if<NotUnderstood>(&request)) {
      log_ << "not understood: " << wrong->reason << std::endl;
      misunderstood_ = true;
    } else if (is_plain) {
      report_result(
          client_.append(calculation->operation(),
                         {.timeout = calculation->within, .until_certain = calculation->certain}));
    } else if (value != nullptr && value->consistency != synod::kByLease) {
      report(look(*value));
    } else if (uses_tls_) {
      report(
          "failed a TLS client can only calculate, and read without a lease. To administer a node, "
          "use `synod` "
          "on its admin port");
    } else if (value != nullptr) {
      report(ask_leader(line));
    } else {
      // One node is asked, or the user has a session of their own.
      const bool has_time = calculation != nullptr && calculation->within > synod::Duration::zero();
      const synod::Duration timeout = has_time ? calculation->within + kGrace : timeout_;
      const Whom whom = std::holds_alternative<Status>(request) ? Whom::kAnyNode : Whom::kMember;
      const Deadline deadline = std::chrono::steady_clock::now() + timeout;
      const auto answer = calculation != nullptr && !calculation->as.has_value()
                              ? ask_with_id(line, *calculation, deadline)
                              : lines_.ask(line, whom, deadline);
      report(answer.value_or(calculation != nullptr && lines_.was_sent() ? kNoFate : kNoAnswer));
    }
  }

  // Runs the operations that take() has put off.
  void settle() { backlog_.settle(); }

  // A script must not repeat an operation of unknown fate, so this comes first.
  [[nodiscard]] int exit_status() const {
    return unknown_ ? 3 : misunderstood_ ? 2 : unsuccessful_ ? 1 : 0;
  }

 private:
  // A failure ends an ordered client. The operations that certainly had no effect then run again.
  examples::Progress calculate(std::span<const Operation> group) {
    if (group.size() == 1) return {1, report_result(client_.append(group.front()))};
    if (!ordered_.has_value()) {
      synod::ClientOptions options = options_;
      options.ordered = true;
      ordered_.emplace(std::move(options));
    }
    examples::Progress progress{.went_well = true};
    for (const absl::StatusOr<Result>& result : ordered_->append_all(group)) {
      progress.went_well = progress.went_well && result.ok();
      const std::optional<synod::AppendError> error = synod::append_error(result.status());
      if (error.has_value() && error->fate == synod::Fate::kDidNotHappen) break;
      report_result(result);
      ++progress.count;
    }
    if (!progress.went_well) ordered_.reset();
    return progress;
  }

  // Returns whether the cluster has answered.
  bool report_result(const absl::StatusOr<Result>& result) {
    report(result.ok() ? to_line(*result) : failed_operation(result.status()));
    return result.ok();
  }

  // Asks the nodes in turn until one is certain. With an id, a repeat has no second effect.
  std::optional<std::string> ask_with_id(std::string line, const Calculation& calculation,
                                         Deadline deadline) {
    if (calculation.id.is_nil()) line += " id=" + random_operation_id();
    std::optional<std::string> best;
    do {
      std::optional<std::string> answer = lines_.ask(line, Whom::kMember, deadline);
      if (!answer.has_value()) return lines_.was_sent() ? std::nullopt : best;
      // Connection::ask() may have sent the line to other nodes before.
      if (answer->starts_with("failed ") && lines_.was_unanswered() && !is_final(*answer))
        answer = kNoFate;
      if (is_final(*answer)) return answer;
      if (!best.value_or("").starts_with("unknown ")) best = std::move(answer);
      lines_.turn_to_next();
      std::this_thread::sleep_for(kPauseAfterFailure);
    } while (std::chrono::steady_clock::now() < deadline);
    return best;
  }

  static bool is_final(std::string_view answer) {
    if (answer == "unknown expired" || answer.starts_with("unknown happened")) return true;
    if (answer.starts_with("failed invalid") || answer.starts_with("failed unacceptable"))
      return true;
    return !answer.starts_with("failed ") && !answer.starts_with("unknown ");
  }

  std::string look(const Value& value) {
    const absl::StatusOr<Reading> reading =
        client_.ask(Look(), {.timeout = value.within, .stale = value.consistency == synod::kStale});
    return reading.ok() ? to_line(*reading) : failed_request(reading.status());
  }

  // Asks the nodes in turn, until one does not refer to another.
  std::string ask_leader(const std::string& line) {
    const auto deadline = std::chrono::steady_clock::now() + timeout_;
    std::string answer = lines_.ask(line, Whom::kMember, deadline).value_or(kNoAnswer);
    for (std::size_t asked = 1; asked < lines_.nodes() && answer.starts_with("failed lost");
         ++asked) {
      lines_.turn_to_next();
      answer = lines_.ask(line, Whom::kMember, deadline).value_or(answer);
    }
    return answer;
  }

  void print(const std::string& result, const std::string& answer) {
    out_ << result << std::endl;
    if (out_) return;
    log_ << "cannot write the result: " << answer << std::endl;
    unsuccessful_ = true;
    out_.clear();
  }

  void report(const std::string& answer) {
    constexpr std::string_view kOk = "ok ";
    const bool ok = answer.starts_with(kOk);
    if (ok && answer.contains(" round=")) {
      const std::size_t end = answer.find(' ', kOk.size());
      return print(answer.substr(kOk.size(), end - kOk.size()), answer);
    }
    log_ << answer << std::endl;
    const bool told = ok || answer.starts_with("id=") || answer.starts_with("help ") ||
                      answer.starts_with("done:");
    unsuccessful_ = unsuccessful_ || !told;
    unknown_ = unknown_ || answer.starts_with("unknown ");
  }

  synod::ClientOptions options_;
  synod::BlockingClient<Calculator> client_{options_};
  std::optional<synod::BlockingClient<Calculator>> ordered_;  // For groups of operations.
  examples::Backlog<Operation> backlog_{std::bind_front(&Client::calculate, this)};
  Connection lines_;
  synod::Duration timeout_;
  bool uses_tls_;
  std::ostream& out_;
  std::ostream& log_;
  bool unsuccessful_ = false;
  bool misunderstood_ = false;
  bool unknown_ = false;
};

}  // namespace

int run_client(const ClientCommand& command, std::ostream& out, std::ostream& log) {
  Client client(command, out, log);
  for (const std::string& request : command.requests) client.take(request);
  if (command.requests.empty() && examples::reads_from_a_terminal())
    log << help_line() << std::endl;
  const examples::BeforePause settle = [&client] {
    client.settle();
    return true;
  };
  while (command.requests.empty()) {
    const std::optional<std::string> line = examples::read_text_line("> ", completions, settle);
    if (!line.has_value()) break;
    if (!synod::trim_blanks(*line).empty()) client.take(*line);
  }
  client.settle();
  return client.exit_status();
}

}  // namespace calculator
