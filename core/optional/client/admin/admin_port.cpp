#include <synod/admin_port.hpp>

#include <functional>
#include <utility>

#include <absl/strings/str_join.h>

#include <synod/log.hpp>

#include "client/admin/admin_commands.hpp"
#include "client/admin/admin_socket.hpp"
#include "client/admin/admin_talks.hpp"
#include "client/client_link.hpp"

namespace synod {
namespace {

AdminTalks::Run admin_commands_of(const NodeCorePtr& core) {
  return [weak = std::weak_ptr(core)](const std::string& line, AdminTalks::Done done) {
    if (const NodeCorePtr node = weak.lock()) run_admin_command(node, line, std::move(done));
  };
}

}  // namespace

class AdminPort::Listener final : public AdminSocket {
 public:
  using AdminSocket::AdminSocket;
};

// They have a limit of their own, so they cannot displace an operator on the node's machine.
struct AdminPort::RemoteCallers {
  void close() {
    is_closed = true;
    talks.close();
  }

  AdminTalks talks;
  bool is_closed = false;
};

AdminPort::AdminPort(const NodeCorePtr& core) : AdminPort(core, admin_commands_of(core)) {}

AdminPort::AdminPort(NodeCorePtr core, Commands commands)
    : core_(std::move(core)), commands_(std::move(commands)) {}

// This may be the last reference to the core, which must be destroyed on its strand.
AdminPort::~AdminPort() {
  if (listener_ != nullptr) listener_->close();
  const asio::any_io_executor strand = core_->executor();
  post_to(strand, [core = std::move(core_), remote = std::move(remote_)] {
    if (remote != nullptr) remote->close();
  });
}

absl::Status AdminPort::listen(const std::string& path) {
  if (listener_ != nullptr) return absl::FailedPreconditionError("the admin port listens already");
  const auto failed = [&path](const absl::Status& why) {
    return absl::Status(why.code(),
                        "cannot open the admin port " + path + ": " + std::string(why.message()));
  };
  absl::StatusOr<std::shared_ptr<watch::Watchdog>> watchdog = watch::Watchdog::shared_for_io();
  if (!watchdog.ok()) return failed(watchdog.status());
  const auto listener = std::make_shared<Listener>(*std::move(watchdog), core_, commands_);
  if (const absl::Status status = listener->listen(path); !status.ok()) return failed(status);
  listener_ = listener;
  core_->post(&NodeCore::wait_stopped, [weak = std::weak_ptr(listener)](const absl::Status&) {
    if (const auto stopped = weak.lock()) stopped->close();
  });
  return absl::OkStatus();
}

void AdminPort::serve(asio::ip::tcp::socket socket, std::unique_ptr<TlsSession> session,
                      std::function<bool()> may_administer) {
  if (remote_ == nullptr) {
    remote_ = std::make_shared<RemoteCallers>();
    core_->post(&NodeCore::wait_stopped, [weak = std::weak_ptr(remote_)](const absl::Status&) {
      if (const auto remote = weak.lock()) remote->close();
    });
  }
  asio::error_code error;
  const asio::ip::tcp::endpoint local = socket.local_endpoint(error);
  tcp_detail::Socket own(Strand(core_->executor()));
  if (!error) own.assign(local.protocol(), socket.release(), error);
  if (error) return;
  const auto stream = std::make_shared<tcp_detail::Stream>(std::move(own));
  const auto run = [may = std::move(may_administer), command = commands_,
                    core = std::weak_ptr(core_), who = "user " + session->peer().user](
                       const std::string& line, AdminTalks::Done done) {
    if (!may()) return done("failed this user may no longer administer");
    if (const NodeCorePtr node = core.lock()) log_command(*node, who, line);
    command(line, std::move(done));
  };
  stream->secure(std::move(session), client_detail::kClientTlsBufferBytes,
                 [stream, remote = remote_, run](const auto& ended) {
                   if (!ended && !remote->is_closed) remote->talks.admit(stream, run);
                 });
}

// It does not wait for the node's thread, which may be stuck.
void AdminPort::log_command(const NodeCore& core, const std::string& who, const std::string& line) {
  const std::vector<std::string> words = words_of_command(line);
  if (only_shows(words)) return;
  const std::string command = absl::StrJoin(words, " ");
  write_log({.source = "node " + to_string(core.last_status().id),
             .text = who + " runs the command: " + command,
             .fields = {{"operator", who}, {"command", command}}});
}

void AdminPort::ask(const NodeCorePtr& core, std::string line,
                    absl::AnyInvocable<void(std::string)> done) {
  run_admin_command(core, line, std::move(done));
}

}  // namespace synod
