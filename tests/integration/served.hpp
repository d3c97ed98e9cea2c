// Runs synod::serve() with one node, while a test uses it from another thread.
#pragma once

#include <functional>
#include <future>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include <gtest/gtest.h>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>

#include <synod/client.hpp>
#include <synod/serve.hpp>

namespace synod::test {

// `node` needs no id and no members. `use` gets the node, and a client of it.
template <class S>
void while_serving(NodeOptions node, const std::function<void(Node<S>&, Client<S>&)>& use) {
  node.id = NodeId(1);
  node.cluster = "served";
  node.members = members_at({"127.0.0.1:0"});
  node.found_alone = true;
  node.founding_delay = Duration::zero();
  node.found = Found::kAutomatically;
  ServeOptions options{.node = std::move(node), .clients = "127.0.0.1:0", .storage = memory()};
  options.log = [](const std::string& /*line*/) {};

  Node<S>* served = nullptr;
  std::optional<ClientPort> port;
  std::jthread user;
  const auto use_and_stop = [&](const std::string& address) {
    asio::thread_pool pool(1);
    Client<S> client(pool, {.nodes = {address}, .cluster = "served"});
    use(*served, client);
    (void)client.async_close(asio::use_future).get();
    served->async_shut_down([](const absl::Status& /*status*/) {});
  };
  ServeHooks<S> hooks;
  hooks.before_start = [&](Node<S>& made) {
    served = &made;
    port.emplace(made);
    return absl::OkStatus();
  };
  hooks.open_port = [&](const std::string& address) -> absl::StatusOr<std::string> {
    if (absl::Status listening = port->listen(address); !listening.ok()) return listening;
    user = std::jthread(use_and_stop, port->address());
    return port->address();
  };
  hooks.after_stop = [&] {
    if (user.joinable()) user.join();
    port.reset();
  };
  EXPECT_EQ(serve<S>(std::move(options), hooks), kServerStopped);
}

}  // namespace synod::test
