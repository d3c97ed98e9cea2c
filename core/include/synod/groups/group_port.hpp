// File: group_port.hpp
//
// Serves all groups of a host to clients in other processes (synod/groups/group_client.hpp), at one
// address. Link synod::groups_client.
//
//   groups::GroupPort clients(host);  // Before the host starts.
//   clients.offer<Counter>("counter");
//   const absl::Status listening = clients.listen("127.0.0.1:7201");
//
// ClientPortOptions::tls and ClientPortOptions::allow_plain decide whom the port serves.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <asio/ip/tcp.hpp>

#include <synod/client_port.hpp>
#include <synod/groups/host.hpp>

namespace synod::groups {

// Runs an admin command, and passes its answer to `done`.
using Administer =
    std::function<void(const std::string& line, absl::AnyInvocable<void(std::string)> done)>;

// Whom a GroupPort serves, and what they may do.
struct GroupPortOptions {
  // Its limits hold for all groups together, and its users have their rights in every group.
  ClientPortOptions port = {};
  // Where clients reach this port, as "host:port". Empty: where it listens. If that is all
  // interfaces, the host is that of this machine's Member::address.
  std::string advertise = {};
  // If `port` has no list of users, every client may create and remove groups. Otherwise only users
  // with a certificate and Access::kAdmin may.
  bool clients_change_groups = false;
  // Runs a line of `synod --connect`, and must call `done` on the strand of group 0, where it is
  // called. Null: the commands of group 0.
  Administer administer = nullptr;
};

class GroupDispatcher;

// Runs on the strand of group 0, and closes when the host stops. Its calls may come from any
// thread. A host has at most one.
class GroupPort {
 public:
  // Requires: the host has not been started.
  explicit GroupPort(Host& host, GroupPortOptions options = {});
  GroupPort(const GroupPort&) = delete;
  GroupPort& operator=(const GroupPort&) = delete;

  // Lets clients use the groups of this kind, whose state is S. Call it before listen(). A client
  // that names no kind gets the first one.
  template <class S>
  void offer(const std::string& kind) {
    add(kind, [](const AnyNode& any) -> std::unique_ptr<ClientService> {
      if (*any.type != typeid(Node<S>)) return nullptr;
      return std::make_unique<NodeService<S>>(*static_cast<const Node<S>*>(any.node.get()));
    });
  }

  // As those of ClientPort. A port that only gets serve() needs GroupPortOptions::advertise.
  [[nodiscard]] absl::Status listen(const std::string& address);
  // Where it listens.
  [[nodiscard]] std::string address() const { return port_.address(); }
  // Where it listens for HTTP; empty if it does not.
  [[nodiscard]] std::string http_address() const { return port_.http_address(); }
  // Serves a connection that was accepted elsewhere.
  void serve(asio::ip::tcp::socket socket) { port_.serve(std::move(socket)); }

  // Not for applications. Returns null if the node has another state.
  using ServiceMaker = std::unique_ptr<ClientService> (*)(const AnyNode&);

 private:
  void add(const std::string& kind, ServiceMaker maker);

  std::string advertise_;
  std::shared_ptr<GroupDispatcher> dispatcher_;
  ClientPort port_;
};

}  // namespace synod::groups
