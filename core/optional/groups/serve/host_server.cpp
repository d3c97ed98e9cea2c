#include <algorithm>
#include <mutex>
#include <thread>
#include <variant>

#include <absl/cleanup/cleanup.h>

#include <synod/groups/admin_port.hpp>
#include <synod/groups/detail/spare_threads.hpp>
#include <synod/groups/serve.hpp>

namespace synod::groups {
namespace {

constexpr std::uint32_t kDefaultThreadsMax = 16;

absl::Status check_for_host(const GroupServeOptions& options) {
  const NodeOptions& machines = options.host.machines;
  if (machines.id != NodeId() || !machines.cluster.empty() || !machines.members.empty()) {
    return absl::InvalidArgumentError(
        "GroupServeOptions::host.machines has no effect: set server.node instead");
  }
  if (options.server.storage != nullptr && options.storages == nullptr) {
    return absl::InvalidArgumentError(
        "ServeOptions::storage serves only one node: set GroupServeOptions::storages instead");
  }
  if (options.threads > kThreadsMax) {
    return absl::InvalidArgumentError("GroupServeOptions::threads must be at most " +
                                      std::to_string(kThreadsMax));
  }
  return absl::OkStatus();
}

std::uint32_t threads_of(const GroupServeOptions& options) {
  if (options.threads != 0) return std::min(options.threads, kThreadsMax);
  return std::clamp(std::thread::hardware_concurrency(), 1u, kDefaultThreadsMax);
}

// "group 7"; empty for a record of the machine itself.
std::string group_in(const LogRecord& record) {
  const auto field = std::ranges::find(record.fields, "group", &LogField::name);
  if (field == record.fields.end()) return {};
  const auto* const number = std::get_if<std::uint64_t>(&field->value);
  return number == nullptr || *number == 0 ? "" : describe(GroupId(*number));
}

// The program's own function gets one line at a time, as in a server with one thread.
void share_log(ServeOptions& server) {
  if (server.log) {
    server.log = [own = std::move(server.log),
                  mutex = std::make_shared<std::mutex>()](const std::string& line) {
      const std::lock_guard lock(*mutex);
      own(line);
    };
  }
  if (server.node.log) return;
  const std::string name =
      server.log_source.empty() ? "node " + to_string(server.node.id) : server.log_source;
  server.node.log = [own = server.log, name](LogRecord record) {
    record.source = group_in(record);
    if (own) return own(describe(record));
    record.source = record.source.empty() ? name : name + " of " + record.source;
    write_log(std::move(record));
  };
}

ServerLife::Subject subject_of(HostCore& host) {
  return {.node = host.machines(),
          .start = std::bind_front(&HostCore::start, &host),
          .wait_stopped = std::bind_front(&HostCore::wait_stopped, &host),
          .shut_down = std::bind_front(&HostCore::shut_down, &host),
          .open_admin = nullptr,
          .open_port = nullptr};
}

}  // namespace

int serve(GroupServeOptions options, GroupServeHooks hooks) {
  ServeOptions& server = options.server;
  absl::Status prepared = check_for_host(options);
  if (options.storages != nullptr) server.storage = memory();  // So it needs no directory.
  if (options.storages == nullptr) options.storages = shared_journal(server.directory);
  std::string& notes = server.node.watch.notes_directory;
  if (notes.empty()) notes = server.directory;
  share_log(server);

  const std::uint32_t threads = threads_of(options);
  // A program that asks for one thread may count on it, and lock nothing.
  const bool adds_threads = options.threads != 1;
  asio::io_context io(adds_threads ? static_cast<int>(std::max(threads, 2u)) : 1);
  ServerLife life(io, server);
  if (!life.prepare()) return kServerCannotStart;
  options.host.machines = std::move(server.node);
  Host host(io.get_executor(), std::move(options.host), std::move(server.communicator),
            std::move(options.storages));
  decorate_with(host, std::move(server.decorations));
  host.core()->post(&NodeCore::on_event, [&life](const Event& event) { life.log(event); });
  groups::AdminPort admin(host);
  GroupPort clients(host, {.port = server.client_port,
                           .advertise = options.advertise,
                           .clients_change_groups = options.clients_change_groups,
                           .administer = admin.administer()});
  for (const GroupKind& add : options.kinds) add(host, clients);
  const absl::Cleanup at_end = [&hooks] {
    if (hooks.at_end) hooks.at_end();
  };
  if (hooks.before_start) prepared.Update(hooks.before_start(host));

  ServerLife::Subject subject = subject_of(*host.host_core());
  subject.threads = threads;
  subject.shutdown_max_of_groups = options.shutdown_limit();
  subject.open_admin = [&admin](const std::string& path) { return admin.listen(path); };
  subject.open_port = [&](const std::string& address) -> absl::StatusOr<std::string> {
    if (hooks.open_port) return hooks.open_port(address);
    if (absl::Status listening = clients.listen(address); !listening.ok()) return listening;
    const std::string http = clients.http_address();
    return clients.address() + (http.empty() ? "" : " and HTTP at " + http);
  };
  SpareThreads spares(io);
  if (adds_threads) prepared.Update(spares.start());
  life.set_before_stop(std::move(hooks.before_stop));
  return life.run(std::move(subject), prepared, std::move(hooks.after_stop));
}

}  // namespace synod::groups
