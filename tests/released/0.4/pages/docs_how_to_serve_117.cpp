#line 117 "docs/how-to/serve.md"
#include <asio/use_awaitable.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/node.hpp>

#include "my_state.hpp"

asio::awaitable<absl::Status> run_node(asio::io_context& io, synod::NodeOptions options) {
  synod::Node<MyState> node(io, std::move(options), synod::tcp("10.0.0.1:7101"), synod::journal("data"));
  synod::decorate_recommended(node);
  synod::ClientPort clients(node);  // Only for clients in other processes.
  absl::Status status = co_await node.async_start(asio::use_awaitable);
  if (status.ok()) status = clients.listen("10.0.0.1:7201");
  if (!status.ok()) co_return status;
  co_return co_await node.async_wait_stopped(asio::use_awaitable);
}
