// synod-chat-server: turns its arguments into options for synod::serve().
#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <absl/strings/str_cat.h>
#include <synod/decorations/snapshots.hpp>
#include <synod/serve.hpp>

#include "chat/chat.hpp"
#include "chat/server/arguments.hpp"
#include "chat/server/data_directory.hpp"
#include "common/exit_status.hpp"
#include "common/network.hpp"
#include "common/stats_file.hpp"

namespace chat {
namespace {

using namespace std::chrono_literals;

synod::NodeOptions node_options(const ServerArguments& arguments) {
  std::vector<std::string> addresses;
  for (const Address& peer : arguments.peers) addresses.push_back(peer.text());
  synod::NodeOptions node{.id = synod::NodeId(arguments.id + 1),
                          .cluster = arguments.name,
                          .members = synod::members_at(addresses)};
  node.found_alone = arguments.count == 1;
  node.founding_delay = 100ms;  // README.md says why this is enough here.
  node.tuning.quorum_timeout = node.tuning.idle_interval = arguments.timeout;
  node.tuning.campaign_timeout = arguments.timeout * 6 / 10;
  node.tuning.retransmit_after = arguments.timeout / 10;
  // A server that is further behind gets a snapshot.
  node.limits.retained_entries_max = arguments.snapshot_every;
  return node;
}

synod::DecorationList decorations(const ServerArguments& arguments) {
  synod::DecorationList list = synod::choose_decorations({.with = "snapshots"}).value();
  synod::set_options<synod::Snapshots>(
      list, {.entries = arguments.snapshot_every, .notice = arguments.timeout / 10});
  return list;
}

// Keeps the file of --stats while the node runs.
class Statistics {
 public:
  Statistics(const examples::Switches& switches, examples::Network network)
      : switches_(switches), network_(std::move(network)) {}

  absl::Status start(synod::Node<Chat>& node) {
    node.follow_setting([](const Chat& chat) { return chat.messages.size(); },
                        [this](std::size_t count) { messages_ = count; });
    file_.emplace(node.get_executor(), switches_.stats_file, network_, [this, &node](auto write) {
      node.async_status([this, write](const synod::NodeStatus& status) { write(figures(status)); });
    });
    return file_->start();
  }

  void finish() {
    file_->finish();
    file_.reset();
  }

 private:
  examples::Figures figures(const synod::NodeStatus& status) const {
    examples::Figures all = examples::figures_of("server", status, switches_);
    all.delivered = messages_;
    return all;
  }

  const examples::Switches& switches_;
  examples::Network network_;
  std::optional<examples::StatsFile> file_;
  std::size_t messages_ = 0;
};

int run_server(const ServerArguments& arguments) {
  const auto log = [id = arguments.id](const std::string& line) {
    examples::log_line(absl::StrCat("server ", id, " (node ", id + 1, "): ", line));
  };
  if (arguments.switches.is_durable()) {
    if (const absl::Status claimed = claim_data_directory(arguments); !claimed.ok()) {
      log(absl::StrCat("cannot start: ", claimed.message()));
      return examples::kCannotStart;
    }
  }
  examples::Network network(arguments.switches);
  Statistics statistics(arguments.switches, network);
  return synod::serve<Chat>(
      {.node = node_options(arguments),
       .clients = arguments.clients.text(),
       .communicator = network.at(arguments.own_peer.text()),
       .storage = examples::storage_of(arguments.switches, kJournalFolder),
       .decorations = decorations(arguments),
       .log = log},
      {.before_start = [&](synod::Node<Chat>& node) { return statistics.start(node); },
       .after_stop = [&] { statistics.finish(); }});
}

}  // namespace
}  // namespace chat

int main(int count, char** words) {
  chat::ServerArguments arguments;
  const std::optional<int> status = chat::parse_arguments({words + 1, words + count}, arguments);
  return status.has_value() ? *status : chat::run_server(arguments);
}
