// synod-jobs: one node of the scheduler. While it leads, it sends the outbox to a receiver.
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <synod/config.hpp>
#include <synod/http.hpp>
#include <synod/leader_work.hpp>

#include "scheduler.hpp"

namespace {

using asio::use_awaitable;
using asio::ip::tcp;
using jobs::Scheduler, jobs::Stage;

// Sends one line, and waits for the receiver's "ok". It throws if that does not come.
asio::awaitable<void> send(const tcp::endpoint& receiver, std::uint64_t token,
                           const jobs::Job& job) {
  std::string line = std::to_string(token) + " " + synod::to_json(job).value() + "\n";
  tcp::socket socket(co_await asio::this_coro::executor);
  co_await socket.async_connect(receiver, use_awaitable);
  co_await asio::async_write(socket, asio::buffer(line), use_awaitable);
  co_await asio::async_read(socket, asio::buffer(line, 2), use_awaitable);
  if (!line.starts_with("ok")) throw std::runtime_error("the receiver has refused the token");
}

asio::awaitable<absl::Status> send_outbox(synod::Node<Scheduler>& node, synod::LeaderTerm term,
                                          const tcp::endpoint& receiver) {
  while (true) {
    const auto job = co_await node.async_ask(Stage::kOutbox, synod::kLinearizable, use_awaitable);
    if (absl::IsDeadlineExceeded(job.status())) continue;
    if (!job.ok()) co_return job.status();
    co_await send(receiver, term.token, *job);
    const jobs::Delivered delivered{*job};
    const auto outcome = co_await node.async_append(delivered, use_awaitable);
    if (!outcome.ok()) co_return outcome.status();
  }
}

}  // namespace

int main(int count, char** words) {
  synod::Settings settings("synod-jobs", "Runs one node of the scheduler.");
  synod::ServerConfig config(settings, {.node = {.cluster = "jobs"},
                                        .client_port = {.http = synod::http_for<Scheduler>()}});
  std::string address = "127.0.0.1:8300";
  settings.add({.key = "receiver",
                .flags = "--receiver",
                .value_name = "IPV4:PORT",
                .help = "Where the results go."},
               synod::address_setting(address));
  if (const std::optional<int> status = config.read({words + 1, words + count})) return *status;
  asio::error_code error;
  const std::size_t colon = address.rfind(':');
  const tcp::endpoint receiver(asio::ip::make_address_v4(address.substr(0, colon), error),
                               std::uint16_t(std::stoi(address.substr(colon + 1))));
  if (error) return settings.refuse("--receiver needs an IPv4 address and a port");

  const auto add_work = [&](synod::Node<Scheduler>& node) {
    synod::work_at_leader(node,
                          [&](auto& own, auto term) { return send_outbox(own, term, receiver); });
    return absl::OkStatus();
  };
  return synod::serve<Scheduler>(config, {.before_start = add_work});
}
