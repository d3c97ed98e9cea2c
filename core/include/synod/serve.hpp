// File: serve.hpp
//
// One call turns a state into a server: a node with its journal, the recommended decorations, a
// client port (synod/client.hpp) and logging. It runs until SIGINT or SIGTERM.
//
//   int main() {
//     return synod::serve<Chat>({.node = {.id = synod::NodeId(1), .cluster = "chat",
//                                         .members = synod::members_at(addresses)},
//                                .clients = "127.0.0.1:7201",
//                                .directory = "data"});
//   }
//
// synod/config.hpp adds flags and a configuration file. See docs/how-to/serve.md.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <absl/cleanup/cleanup.h>
#include <absl/status/status.h>
#include <asio/io_context.hpp>

#include <synod/admin_port.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/detail/service/node_handles.hpp>
#include <synod/log.hpp>
#include <synod/node.hpp>

namespace synod {

// The results of serve(), for main() to return.
inline constexpr int kServerStopped = 0;  // By a signal, or by Node::async_shut_down().
inline constexpr int kServerFailed = 1;   // An error stopped the node, or its shutdown hung.
// Wrong options, a port in use, or another node's data.
inline constexpr int kServerCannotStart = 3;

struct ServeOptions {
  NodeOptions node = {};  // Required.
  // Required. The "host:port" for clients. It opens when the node has loaded its storage.
  std::string clients = {};
  // For the journal. Required unless `storage` is set.
  std::string directory = {};
  // The path of the admin port (synod/admin_port.hpp). Empty: `admin.sock` in `directory`, if that
  // is set.
  std::string admin = {};
  // Not null: the default communicator and the client port use TLS (synod/tls.hpp). Without it,
  // they serve only this process's user and root, on this machine.
  std::shared_ptr<Tls> tls = nullptr;

  // Null: TCP or TLS, at this node's address in `node.members`.
  CommunicatorFactory communicator = nullptr;
  // Null: a journal in `directory`.
  StorageFactory storage = nullptr;
  DecorationList decorations = recommended_decorations();  // The node's decorations.
  ClientPortOptions client_port = {};                      // For the port at `clients`.
  // Gets each line of the log, on the node's thread, so it must not block. Null: the lines go to
  // the log of the process (synod/log.hpp). It does not get the lines about backups.
  std::function<void(const std::string& line)> log = nullptr;
  // False: the log has neither the node's events nor the error that stopped it. For a program that
  // words these itself, with Node::on_event() and ServeHooks::before_stop.
  bool logs_node = true;
  // A shutdown that takes longer ends the process, with kServerFailed.
  std::chrono::seconds shutdown_max = std::chrono::seconds(5);

  // The "host:port" at which the default communicator listens, if not at the node's address. Use it
  // behind NAT or a published port.
  std::string listen = {};
  // Where the other nodes reach this one. Empty: its address in `node.members`. A node that joins
  // needs it.
  std::string address = {};
  // The lowest level in the log of the process. Without effect if `log` is set.
  LogLevel log_level = LogLevel::kInfo;
  // What the log calls this server. Empty: "node" and its id.
  std::string log_source = {};
  // Runs on the node's thread after SIGHUP, and returns what it has reloaded, for the log.
  std::function<absl::StatusOr<std::string>()> reload = nullptr;
  // True: under systemd, the server reports when it is ready, reloads and stops. ServerConfig sets
  // it.
  bool notifies_systemd = false;
  // As TcpOptions::allow_plain, for the default communicator. `--insecure` sets it, and the fields
  // of that name in `client_port`. A program with a port or a communicator of its own reads them.
  bool allow_plain = false;
};

// Listens at ServeOptions::clients, and returns the address for the log.
using OpenPort = std::function<absl::StatusOr<std::string>(const std::string& address)>;

// Hooks for the program's own code. They run on the thread that called serve().
template <class S>
struct ServeHooks {
  // Before the node starts. An error ends the server with kServerCannotStart.
  std::function<absl::Status(Node<S>& node)> before_start = nullptr;
  // After the node has stopped, even if the start failed. Cancel and destroy here what you began on
  // the node's executor: serve() waits until the executor has no work left, and then destroys it.
  std::function<void()> after_stop = nullptr;
  // For a server with its own protocol. It replaces Synod's client port, and closes in
  // `after_stop`.
  OpenPort open_port = nullptr;
  // When the executor has no work left, and the node still exists. Destroy here what pending
  // handlers still needed in `after_stop`.
  std::function<void()> at_end = nullptr;
  // Once, before the node is shut down: stop taking requests here. `why` is OK after a signal or
  // Node::async_shut_down(), and otherwise the error that failed the start or stopped the node.
  std::function<void(const absl::Status& why)> before_stop = nullptr;
};

// ServeOptions::address, or else this node's address among the members; empty if there is none.
[[nodiscard]] std::string own_address(const ServeOptions& options);

// Members with these addresses, and the ids 1, 2, 3, ….
[[nodiscard]] std::vector<Member> members_at(const std::vector<std::string>& addresses);

// The part of serve() that does not depend on the state. Not for applications.
class ServerLife {
 public:
  // What the server runs: a node, or a host of groups. Each `done` runs on the strand of `node`.
  struct Subject {
    using Step = std::function<void(NodeCore::Done<absl::Status> done)>;

    NodeCorePtr node;
    Step start;
    Step wait_stopped;
    Step shut_down;
    std::function<absl::Status(const std::string& path)> open_admin;
    OpenPort open_port;
    std::size_t threads = 1;  // That run the context, with the caller's.
    // Many groups may need long to stop. Unless one hangs, this replaces
    // ServeOptions::shutdown_max.
    std::optional<std::chrono::seconds> shutdown_max_of_groups = std::nullopt;
  };

  // A context for one thread. To make one itself, a program would have to compile Asio's reactor.
  [[nodiscard]] static std::shared_ptr<asio::io_context> make_context();
  // Sets the communicator and the storage in `options`, if they are null.
  ServerLife(asio::io_context& io, ServeOptions& options);
  ~ServerLife();

  // Whether an operator can change the members, even if the state holds no synod::Membership.
  [[nodiscard]] static bool changes_members(const ServeOptions& options);

  // False, after a line in the log: the process lacks the descriptors or the thread that every
  // server needs. Make nothing on the context then, and return kServerCannotStart.
  [[nodiscard]] bool prepare();
  void log(const Event& event) const;
  void set_before_stop(std::function<void(const absl::Status&)> hook);
  [[nodiscard]] int run(const NodeCorePtr& node, OpenPort open_port, AdminPort& admin,
                        const absl::Status& prepared, std::function<void()> after_stop);
  [[nodiscard]] int run(Subject subject, const absl::Status& prepared,
                        std::function<void()> after_stop);

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

// Runs the server on this thread, and returns the exit status. SIGINT or SIGTERM stops it: each
// ClientPort refuses new appends, and gets up to two seconds to answer those that are under way. A
// second signal ends the process at once. So does a shutdown that takes more than
// ServeOptions::shutdown_max, with kServerFailed, also if the node's thread is stuck. SIGHUP runs
// ServeOptions::reload, and SIGPIPE is ignored. `for_state` goes to the node's constructor: a
// database, synod::arguments(…), or both.
template <class S, class... ForState>
[[nodiscard]] int serve(ServeOptions options, ServeHooks<S> hooks = {}, ForState... for_state) {
  const std::shared_ptr<asio::io_context> context = ServerLife::make_context();
  asio::io_context& io = *context;
  ServerLife life(io, options);
  if (!life.prepare()) return kServerCannotStart;
  const bool changes_members = ServerLife::changes_members(options);
  Node<S> node(io, std::move(options.node), std::move(options.communicator),
               std::move(options.storage), std::move(for_state)...);
  if (changes_members) NodeHandles::adapter_of(node)->offer_members();
  decorate_with(node, std::move(options.decorations));
  node.on_event([&life](const Event& event) { life.log(event); });
  ClientPort clients(node, options.client_port);
  AdminPort admin(node);
  const absl::Cleanup at_end = [&hooks] {
    if (hooks.at_end) hooks.at_end();
  };
  const absl::Status prepared = hooks.before_start ? hooks.before_start(node) : absl::OkStatus();
  const OpenPort open_default =
      [&clients](const std::string& address) -> absl::StatusOr<std::string> {
    if (absl::Status listening = clients.listen(address); !listening.ok()) return listening;
    const std::string http = clients.http_address();
    return clients.address() + (http.empty() ? "" : " and HTTP at " + http);
  };
  life.set_before_stop(std::move(hooks.before_stop));
  return life.run(node.core(), hooks.open_port ? hooks.open_port : open_default, admin, prepared,
                  std::move(hooks.after_stop));
}

}  // namespace synod
