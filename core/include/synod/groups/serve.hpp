// File: serve.hpp
//
// One call turns states into a server of many groups: a host with its shared journal, a pool of
// threads, one client port, and logging. Link synod::groups_serve.
//
//   int main() {
//     return groups::serve({.kinds = {groups::kind<Counter>("counter")},
//                           .server = {.node = {.id = synod::NodeId(1), .cluster = "shop",
//                                               .members = synod::members_at(addresses)},
//                                      .clients = "127.0.0.1:7201",
//                                      .directory = "data"}});
//   }
//
// synod/groups/config.hpp adds flags and a configuration file. See docs/how-to/groups.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <absl/status/status.h>

#include <synod/decorations/recommended.hpp>
#include <synod/groups/group_port.hpp>
#include <synod/groups/host.hpp>
#include <synod/serve.hpp>

namespace synod::groups {

// Defines a kind of group at the host, and offers it to clients. kind() makes one.
using GroupKind = std::function<void(Host& host, GroupPort& clients)>;

// A kind whose state is S. Its nodes get the recommended decorations. The second form takes the
// function of Host::define(), which decorates each node by itself.
template <class S, class Make>
[[nodiscard]] GroupKind kind(std::string name, Make make) {
  static_assert(std::is_same_v<std::invoke_result_t<Make&, NodeParts>, Node<S>>,
                "The function of a kind must return a Node of the kind's state.");
  return [name = std::move(name), make = std::move(make)](Host& host, GroupPort& clients) {
    host.define(name, make);
    clients.offer<S>(name);
  };
}
template <class S>
[[nodiscard]] GroupKind kind(std::string name) {
  return kind<S>(std::move(name), [](NodeParts parts) {
    Node<S> node = parts.make<S>();
    decorate_recommended(node);
    return node;
  });
}

// What groups::serve() is given.
struct GroupServeOptions {
  // The kinds of groups that this program runs, from groups::kind(): the same on all machines, with
  // each name once.
  std::vector<GroupKind> kinds = {};
  // Required. As for synod::serve(). `node` and `decorations` are those of group 0, whose members
  // are the machines. `directory` holds all groups. Instead of `storage`, set `storages`.
  ServeOptions server = {};
  // Leave its `machines` as it is: `server.node` takes its place.
  HostOptions host = {};
  // The threads that all groups share, up to kThreadsMax. 0: one for each processor, at most 16.
  // While states block all of them, the server adds further ones, unless this is 1.
  std::uint32_t threads = 0;
  // As in GroupPortOptions.
  std::string advertise = {};
  // As in GroupPortOptions.
  bool clients_change_groups = false;
  // Null: shared_journal(server.directory).
  std::unique_ptr<GroupStorages> storages = nullptr;
  // Takes the place of `server.shutdown_max` while that has its default and no group hangs. The
  // setting `shutdown_max` overrides both.
  std::chrono::seconds shutdown_max = std::chrono::seconds(60);

  // The limit that applies.
  [[nodiscard]] std::chrono::seconds shutdown_limit() const {
    return server.shutdown_max == ServeOptions().shutdown_max ? shutdown_max : server.shutdown_max;
  }
};
// The limit of GroupServeOptions::threads.
inline constexpr std::uint32_t kThreadsMax = 1024;

// As ServeHooks. `before_start` and `at_end` run on the thread that called serve(), while no other
// thread runs; the others on the strand of group 0.
struct GroupServeHooks {
  // Before the host starts. An error ends the server with kServerCannotStart.
  std::function<absl::Status(Host& host)> before_start = nullptr;
  // When the host has started. For your own protocol: it replaces Synod's client port.
  OpenPort open_port = nullptr;
  // Once, before the host is shut down. `why` is the error, if one ends the server.
  std::function<void(const absl::Status& why)> before_stop = nullptr;
  // After the host has stopped, even if the start failed. Cancel here what you began on its
  // executor: serve() waits until that has no work left.
  std::function<void()> after_stop = nullptr;
  // When the executor has no work left, and the host still exists.
  std::function<void()> at_end = nullptr;
};

// Runs the server on this thread and the pool, and returns the exit status. Signals and statuses
// are those of synod::serve(). An exception that leaves a handler ends the process.
[[nodiscard]] int serve(GroupServeOptions options, GroupServeHooks hooks = {});

}  // namespace synod::groups
