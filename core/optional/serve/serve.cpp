#include <synod/serve.hpp>

#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <system_error>
#include <thread>
#include <variant>

#include <asio/bind_executor.hpp>
#include <asio/executor_work_guard.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>

#include <synod/communicator.hpp>
#include <synod/detail/lifeline.hpp>
#include <synod/detail/log_thread.hpp>
#include <synod/heap.hpp>
#include <synod/storage.hpp>
#include <synod/tcp_communicator.hpp>

#include "service_manager.hpp"

namespace synod {
namespace {

constexpr std::chrono::seconds kQuietWait(2);
constexpr std::chrono::milliseconds kLastLinesWait(500);
// A planned stop waits for the answers to the appends that are under way. No event says that a
// client has received one, so it looks again and again.
constexpr std::chrono::seconds kLastAnswersWait(2);
constexpr std::chrono::milliseconds kLastAnswersLook(2);

// A program that handles SIGHUP itself keeps it, unless it also wants the server to reload.
bool takes_hangups(const ServeOptions& options) {
  struct sigaction present = {};
  sigaction(SIGHUP, nullptr, &present);
  return options.reload || present.sa_handler == SIG_DFL || present.sa_handler == SIG_IGN;
}

absl::Status check_complete(const ServeOptions& options) {
  if (options.clients.empty()) {
    return absl::InvalidArgumentError("ServeOptions::clients, the address for clients, is missing");
  }
  if (options.tls != nullptr && options.communicator != nullptr) {
    return absl::InvalidArgumentError(
        "ServeOptions::tls cannot secure your own communicator: make that with synod::tls(), and "
        "set ServeOptions::client_port.tls instead");
  }
  if (options.client_port.tls != nullptr && options.tls == nullptr &&
      options.communicator == nullptr) {
    return absl::InvalidArgumentError(
        "the clients use TLS, but the nodes do not: set ServeOptions::tls, or set "
        "ServeOptions::communicator to synod::tcp()");
  }
  if (!options.listen.empty() && options.communicator != nullptr) {
    return absl::InvalidArgumentError(
        "ServeOptions::listen cannot change your own communicator: set its TcpOptions::listen");
  }
  if (options.storage == nullptr && options.directory.empty()) {
    return absl::InvalidArgumentError("ServeOptions::directory, for the journal, is missing");
  }
  if (options.communicator == nullptr && own_address(options).empty()) {
    return absl::InvalidArgumentError(
        "NodeOptions::members has no address for this node: add it, or set "
        "ServeOptions::address or ServeOptions::communicator");
  }
  return absl::OkStatus();
}

}  // namespace

class ServerLife::Implementation {
 public:
  Implementation(asio::io_context& io, const ServeOptions& options)
      : io_(io),
        complete_(check_complete(options)),
        clients_address_(options.clients),
        has_default_admin_(options.admin.empty() && !options.directory.empty()),
        admin_path_(has_default_admin_ ? options.directory + "/admin.sock" : options.admin),
        id_(options.node.id),
        log_(options.log),
        log_source_(options.log_source.empty() ? "node " + to_string(id_) : options.log_source),
        reload_(options.reload),
        logs_node_(options.logs_node),
        notifies_(options.notifies_systemd),
        shutdown_max_(options.shutdown_max),
        founding_at_(std::chrono::steady_clock::now() +
                     std::min<Duration>(options.node.founding_delay, std::chrono::minutes(1))),
        lack_(acquire(takes_hangups(options))) {
    if (!log_) set_log_level(options.log_level);
  }

  [[nodiscard]] bool prepare() const {
    if (lack_.ok()) return true;
    log(LogLevel::kError, "failed", "cannot start: " + std::string(lack_.message()));
    if (!log_) flush_log(kLastLinesWait);
    return false;
  }

  void log(LogRecord record) const {
    record.source = log_ ? "" : log_source_;
    log_ ? log_(describe(record)) : write_log(std::move(record));
  }

  void log(LogLevel level, const char* kind, std::string text) const {
    log({.level = level,
         .text = std::move(text),
         .fields = {{"node", id_.value()}, {"event", kind}}});
  }

  // Every first start waits for the founding. The reason is of interest only if it outlasts the
  // founding delay.
  void log(const Event& event) {
    if (!logs_node_) return;
    if (const auto* const change = std::get_if<ParticipationChanged>(&event)) {
      waits_->quiet.cancel();
      if (change->reason == PassiveReason::kGenesis) return log_later(change->detail);
    }
    if (exit_status_ == kServerCannotStart && std::holds_alternative<Started>(event)) return;
    // Gaps and the events of single entries would flood even a log for debugging.
    const bool is_detail = std::holds_alternative<StandingChanged>(event) ||
                           std::holds_alternative<MandateWon>(event) ||
                           std::holds_alternative<MandateLost>(event) ||
                           std::holds_alternative<TransferEnded>(event);
    if (is_notable(event) || (is_detail && !log_)) log(log_record(id_, event));
  }

  void set_before_stop(std::function<void(const absl::Status&)> hook) {
    before_stop_ = std::move(hook);
  }

  int run(Subject subject, absl::Status prepared, std::function<void()> after_stop) {
    if (!prepare()) return kServerCannotStart;
    subject_ = std::move(subject);
    after_stop_ = std::move(after_stop);
    at_work_.emplace(io_.get_executor());
    // No thread starts before this, because ServeHooks::before_start may fork.
    log_thread_.emplace();
    prepared.Update(complete_);
    prepared.Update(begin_lifeline());
    const absl::Cleanup on_exception = [this] { end_lifeline(); };
    wait_for_hangup();
    if (prepared.ok()) {
      subject_.start([this](const absl::Status& status) { open(status); });
    } else {
      refuse(prepared);
    }
    std::vector<std::thread> pool = start_pool();
    io_.run();
    for (std::thread& thread : pool) thread.join();
    end_lifeline();
    subject_ = {};
    if (!log_) flush_log(kLastLinesWait);
    return exit_status_;
  }

 private:
  struct Waits {
    explicit Waits(asio::io_context& io)
        : early_signals(io, SIGINT, SIGTERM), hangups(io), quiet(io), answers(io) {}

    asio::signal_set early_signals;  // Until the lifeline takes them.
    asio::signal_set hangups;
    asio::steady_timer quiet;
    asio::steady_timer answers;
  };

  absl::Status acquire(bool wants_hangups) {
    try {
      waits_.emplace(io_);
      if (wants_hangups) waits_->hangups.add(SIGHUP);
    } catch (const std::system_error& thrown) {
      return absl::UnavailableError("cannot open the descriptors for events and signals: " +
                                    thrown.code().message());
    }
    return absl::OkStatus();
  }

  // Unlike the library's own threads, these run the program's handlers, and keep its signal mask.
  std::vector<std::thread> start_pool() {
    std::vector<std::thread> pool;
    try {
      while (pool.size() + 1 < subject_.threads) pool.emplace_back([this] { io_.run(); });
    } catch (const std::system_error& thrown) {
      const std::string text =
          "runs on " + std::to_string(pool.size() + 1) + " of " + std::to_string(subject_.threads) +
          " threads, because no further one starts: " + thrown.code().message();
      post_to(subject_.node->executor(),
              [this, text] { log(LogLevel::kWarning, "warning", text); });
    }
    return pool;
  }

  // If the node hangs in its replay, the operator needs the admin port before the start has ended.
  absl::Status begin_lifeline() {
    const absl::StatusOr<std::shared_ptr<Lifeline>> made =
        Lifeline::make(subject_.shutdown_max_of_groups.value_or(shutdown_max_), shutdown_max_);
    if (made.ok()) lifeline_ = *made;
    wait_for(waits_->early_signals, [this] { stop(); });  // It completes if one has come.
    waits_->early_signals.cancel();
    waits_->early_signals.clear();
    if (!made.ok()) return made.status();
    const auto stop_later = [this] { post_to(subject_.node->executor(), [this] { stop(); }); };
    lifeline_->begin(*subject_.node,
                     {.on_signal = stop_later,
                      .on_stalled_start = [this] { (void)open_admin(); },
                      .on_late_shutdown = std::bind_front(&Implementation::give_up, this)});
    return absl::OkStatus();
  }

  void end_lifeline() {
    if (lifeline_ != nullptr) std::exchange(lifeline_, nullptr)->end();
  }

  // On the lifeline's thread.
  absl::Status open_admin() {
    if (admin_path_.empty() || has_admin_) return absl::OkStatus();
    // The program's own storage need not make the directory.
    std::error_code ignored;
    const std::filesystem::path folder = std::filesystem::path(admin_path_).parent_path();
    if (has_default_admin_ && !std::filesystem::exists(folder, ignored)) return absl::OkStatus();
    absl::Status status = subject_.open_admin(admin_path_);
    has_admin_ = status.ok();
    return status;
  }

  // Once the context runs, this object is used only on the node's strand.
  template <class Source>
  void wait_for(Source& source, std::function<void()> then) {
    source.async_wait(asio::bind_executor(
        subject_.node->executor(),
        [then = std::move(then)](const asio::error_code& cancelled, auto... /*signal*/) {
          if (!cancelled) then();
        }));
  }

  void wait_for_hangup() {
    wait_for(waits_->hangups, [this] {
      if (is_stopping_) return;
      wait_for_hangup();
      reload();
    });
  }

  void reload() {
    if (is_ready_ && notifies_) service_manager::report_reloading();
    const absl::StatusOr<std::string> reloaded = reload_ ? reload_() : std::string();
    if (reloaded.ok()) {
      log(LogLevel::kInfo, "reloaded",
          reloaded->empty() ? "got SIGHUP, and has nothing to reload" : "reloaded " + *reloaded);
    } else {
      log(LogLevel::kError, "reload_failed",
          "cannot reload, so the old settings stay: " + std::string(reloaded.status().message()));
    }
    if (is_ready_ && notifies_) service_manager::report_ready();
  }

  void log_later(const std::string& reason) {
    if (is_stopping_) return;
    waits_->quiet.expires_at(std::max(std::chrono::steady_clock::now(), founding_at_) + kQuietWait);
    wait_for(waits_->quiet,
             [this, reason] { log(LogLevel::kInfo, "no_cluster", "no cluster yet: " + reason); });
  }

  void open(absl::Status status) {
    if (is_stopping_) return;
    if (!status.ok()) return refuse(status);
    // A node that has stopped already refuses its ports, and only this tells why.
    subject_.wait_stopped([this](const absl::Status& stopped) {
      stopped.ok() ? stop() : fail(kServerFailed, "failed: ", stopped);
    });
    lifeline_->on_started([&] { status = open_admin(); });
    if (!status.ok() && !has_default_admin_) return refuse(status);
    // The directory's path may be too long for a socket, or its file system may have none.
    if (!status.ok()) {
      log(LogLevel::kWarning, "warning",
          std::string(status.message()) + ". The command `synod` needs one: name it with --admin");
    }
    const absl::StatusOr<std::string> address = subject_.open_port(clients_address_);
    if (!address.ok()) return refuse(address.status());
    const std::string bound = subject_.node->status_without_digest().network.listens_at;
    if (!bound.empty()) log(LogLevel::kInfo, "listening", "listening for nodes at " + bound);
    log(LogLevel::kInfo, "serving", "serving clients at " + *address);
    is_ready_ = true;
    if (notifies_) service_manager::report_ready();
  }

  void refuse(const absl::Status& why) { fail(kServerCannotStart, "cannot start: ", why); }

  void fail(int exit_status, const std::string& what, const absl::Status& why) {
    // The hook cannot report an error that comes during the shutdown.
    const bool is_told = !logs_node_ && exit_status == kServerFailed && !is_stopping_;
    if (!is_told) log(LogLevel::kError, "failed", what + std::string(why.message()));
    exit_status_ = exit_status;
    stop(why);
  }

  void stop(const absl::Status& why = absl::OkStatus()) {
    if (std::exchange(is_stopping_, true)) return;
    if (notifies_) service_manager::report_stopping();
    if (before_stop_) before_stop_(why);
    waits_->hangups.cancel();
    waits_->quiet.cancel();
    if (lifeline_ != nullptr) lifeline_->on_stopping();  // The next signal ends the process.
    // The shutdown itself keeps at least half of its time.
    const Duration wait = Duration(std::min(2 * kLastAnswersWait, shutdown_max_)) / 2;
    shut_down_by(std::chrono::steady_clock::now() + (why.ok() ? wait : Duration::zero()));
  }

  void shut_down_by(std::chrono::steady_clock::time_point latest) {
    if (std::chrono::steady_clock::now() >= latest || subject_.node->finish_ports())
      return subject_.shut_down([this](const absl::Status&) { finish(); });
    waits_->answers.expires_after(kLastAnswersLook);
    wait_for(waits_->answers, [this, latest] { shut_down_by(latest); });
  }

  void finish() {
    end_lifeline();
    at_work_.reset();
    if (exit_status_ == kServerStopped) log(LogLevel::kInfo, "stopped", "stopped");
    if (after_stop_) after_stop_();
  }

  // Killing a node is always safe, so the process need not wait for a hung disk. This runs on the
  // lifeline's thread. The program's own log needs the node's thread, unless that is stuck.
  void give_up(std::chrono::seconds limit, bool sees_a_stall) const {
    const std::optional<Stall> stall = subject_.node->stall();
    const char* const other_cause =
        sees_a_stall ? "the shutdown waits for a group that hangs" : "check the disk";
    LogRecord record{
        .level = LogLevel::kError,
        .source = log_source_,
        .text = "the shutdown did not finish within " + std::to_string(limit.count()) +
                " seconds, so the process ends: " + (stall ? stall->text : other_cause),
        .fields = {{"node", id_.value()}, {"event", "failed"}}};
    if (stall.has_value() ? stall->stops_node : sees_a_stall) {
      write_log(std::move(record));
      end_process();
    }
    post_to(subject_.node->executor(), [this, record = std::move(record)] {
      if (lifeline_ == nullptr) return;  // The shutdown has finished meanwhile.
      log(record);
      end_process();
    });
  }

  [[noreturn]] static void end_process() {
    flush_log(kLastLinesWait);
    std::_Exit(kServerFailed);
  }

  asio::io_context& io_;
  absl::Status complete_;
  std::string clients_address_;
  bool has_default_admin_;
  std::string admin_path_;
  NodeId id_;
  std::function<void(const std::string&)> log_;
  std::string log_source_;
  std::function<absl::StatusOr<std::string>()> reload_;
  bool logs_node_;
  bool notifies_;
  std::chrono::seconds shutdown_max_;
  std::function<void(const absl::Status&)> before_stop_;
  std::function<void()> after_stop_;
  std::chrono::steady_clock::time_point
      founding_at_;  // When the founding delay ends; within a minute.
  std::optional<Waits> waits_;
  absl::Status lack_;                   // Why `waits_` is of no use.
  std::shared_ptr<Lifeline> lifeline_;  // Only during run(), and if a thread could start.
  std::optional<asio::executor_work_guard<asio::io_context::executor_type>> at_work_;
  std::optional<LogThreadHold> log_thread_;
  Subject subject_;
  bool has_admin_ = false;  // On the lifeline's thread.
  bool is_ready_ = false;
  bool is_stopping_ = false;
  int exit_status_ = kServerStopped;
};

std::string own_address(const ServeOptions& options) {
  if (!options.address.empty()) return options.address;
  const auto own = std::ranges::find(options.node.members, options.node.id, &Member::id);
  return own == options.node.members.end() ? std::string() : own->address;
}

std::vector<Member> members_at(const std::vector<std::string>& addresses) {
  std::vector<Member> members;
  for (const std::string& address : addresses) {
    members.push_back({.id = NodeId(members.size() + 1), .address = address});
  }
  return members;
}

std::shared_ptr<asio::io_context> ServerLife::make_context() {
  return std::make_shared<asio::io_context>(1);
}

ServerLife::ServerLife(asio::io_context& io, ServeOptions& options)
    : implementation_(std::make_unique<Implementation>(io, options)) {
  std::signal(SIGPIPE, SIG_IGN);  // The reader of the log may end first.
  keep_heap_warm();
  // The usual soft limit of 1,024 is there for select(), and would leave room for only 512 clients.
  if (rlimit descriptors{}; ::getrlimit(RLIMIT_NOFILE, &descriptors) == 0) {
    descriptors.rlim_cur = descriptors.rlim_max;
    (void)::setrlimit(RLIMIT_NOFILE, &descriptors);
  }
  if (options.communicator == nullptr) {
    options.communicator =
        tcp(own_address(options),
            {.tls = options.tls, .listen = options.listen, .allow_plain = options.allow_plain});
  }
  if (options.log && !options.node.log) {
    options.node.log = [log = options.log](LogRecord record) {
      record.source.clear();
      log(describe(record));
    };
  }
  ClientPortOptions& port = options.client_port;
  if (port.tls == nullptr) port.tls = options.tls;
  if (options.storage == nullptr) options.storage = journal(options.directory);
}

ServerLife::~ServerLife() = default;

bool ServerLife::changes_members(const ServeOptions& options) {
  return !options.node.found_by_quorum &&
         std::ranges::contains(options.decorations, "membership", &Decoration::name);
}

bool ServerLife::prepare() { return implementation_->prepare(); }

void ServerLife::log(const Event& event) const { implementation_->log(event); }

void ServerLife::set_before_stop(std::function<void(const absl::Status&)> hook) {
  implementation_->set_before_stop(std::move(hook));
}

int ServerLife::run(const NodeCorePtr& node, OpenPort open_port, AdminPort& admin,
                    const absl::Status& prepared, std::function<void()> after_stop) {
  using Done = NodeCore::Done<absl::Status>;
  return run(
      {.node = node,
       .start = [&node](Done done) { node->start(std::move(done)); },
       .wait_stopped = [&node](Done done) { node->post(&NodeCore::wait_stopped, std::move(done)); },
       .shut_down = [&node](Done done) { node->post(&NodeCore::shut_down, std::move(done)); },
       .open_admin = [&admin](const std::string& path) { return admin.listen(path); },
       .open_port = std::move(open_port)},
      prepared, std::move(after_stop));
}

int ServerLife::run(Subject subject, const absl::Status& prepared,
                    std::function<void()> after_stop) {
  return implementation_->run(std::move(subject), prepared, std::move(after_stop));
}

}  // namespace synod
