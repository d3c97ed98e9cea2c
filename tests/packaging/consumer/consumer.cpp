// A cluster of one, in another project: it starts, adds two numbers, one of them for a client, and
// stops.
#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/decorations/heartbeats.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/memory_storage.hpp>
#include <synod/monitor.hpp>
#include <synod/node.hpp>
#include <synod/serve.hpp>
#include <synod/tls.hpp>

#include <asio.hpp>
#include <asio/use_future.hpp>

#include <cstdlib>
#include <iostream>
#include <thread>

namespace {

struct Addition {
  long summand = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(summand);
  }
};

class Sum {
 public:
  using Entry = Addition;
  using Outcome = long;

  Outcome apply(const synod::ApplyContext& /*context*/, const Addition& addition) {
    return sum_ += addition.summand;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum_);
  }

 private:
  long sum_ = 0;
};

// A coroutine instantiates other parts of Asio than a future does.
asio::awaitable<absl::StatusOr<long>> add(synod::Client<Sum>& client, Addition addition) {
  co_return co_await client.async_append(addition, asio::use_awaitable);
}

}  // namespace

int main() {
  asio::io_context io;
  auto work = asio::make_work_guard(io);
  std::thread thread([&io] { io.run(); });

  synod::InProcessNetwork network;
  synod::NodeOptions options;
  options.id = synod::NodeId(1);
  options.cluster = "consumer";
  options.members = {synod::Member{.id = synod::NodeId(1)}};
  options.found_alone = true;
  options.founding_delay = std::chrono::seconds(0);
  options.found = synod::Found::kAutomatically;
  synod::Node<Sum> node(
      io, std::move(options),
      [&network](const synod::HostContext& context)
          -> absl::StatusOr<std::unique_ptr<synod::Communicator>> {
        return network.connect(context.strand);
      },
      synod::memory());
  synod::DecorationList decorations = synod::recommended_decorations();
  if (synod::set_options<synod::Heartbeats>(decorations, {}) == nullptr) std::abort();
  synod::decorate_with(node, std::move(decorations));
#ifdef SYNOD_HAS_MONITOR
  if (!synod::open_monitor(node, "127.0.0.1:0").ok()) std::abort();
#endif
#ifdef SYNOD_HAS_TLS
  if (synod::load_tls(synod::TlsFiles::in("missing")).ok()) std::abort();
#endif

  const absl::Status started = node.async_start(asio::use_future).get();
  const absl::StatusOr<long> first = node.async_append(Addition{20}, asio::use_future).get();
  auto port = std::make_unique<synod::ClientPort>(node);
  const absl::Status listening = port->listen("127.0.0.1:0");
  synod::Client<Sum> client(io, {.nodes = {port->address()}, .cluster = "consumer"});
  const absl::StatusOr<long> second =
      asio::co_spawn(io, add(client, Addition{22}), asio::use_future).get();
  const absl::Status closed = client.async_close(asio::use_future).get();
  const absl::Status stopped = node.async_shut_down(asio::use_future).get();
  port.reset();  // It listens as long as it is there.
  work.reset();
  thread.join();

  std::cout << started << ' ' << first.status() << ' ' << listening << ' ' << second.status() << ' '
            << closed << ' ' << stopped << '\n';
  const bool added = first.ok() && second.ok() && *second == 42;
  return started.ok() && listening.ok() && added && closed.ok() && stopped.ok() ? 0 : 1;
}
