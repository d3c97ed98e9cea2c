// synod-chat-server: turns its arguments into options for synod::serve().
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <absl/strings/str_cat.h>
#include <synod/config.hpp>

#include "chat/chat.hpp"
#include "chat/server/arguments.hpp"
#include "chat/server/data_directory.hpp"
#include "common/exit_status.hpp"
#include "common/server_network.hpp"
#include "common/stats_file.hpp"

namespace chat {
namespace {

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

int run_server(ServerSetup& setup) {
  const ServerArguments& arguments = setup.arguments();
  synod::ServeOptions& options = setup.config().options();
  if (arguments.switches.is_durable()) {
    if (const absl::Status claimed = claim_data_directory(arguments); !claimed.ok()) {
      synod::write_log({synod::LogLevel::kError, options.log_source,
                        absl::StrCat("cannot start: ", claimed.message())});
      return examples::kCannotStart;
    }
  }
  options.storage = examples::storage_of(arguments.switches, kJournalFolder);
  Statistics statistics(arguments.switches, examples::use_network(arguments.switches, options));
  return synod::serve<Chat>(
      setup.config(),
      {.before_start = [&](synod::Node<Chat>& node) { return statistics.start(node); },
       .after_stop = [&] { statistics.finish(); }});
}

}  // namespace
}  // namespace chat

int main(int count, char** words) {
  chat::ServerSetup setup;
  const std::optional<int> status = setup.read({words + 1, words + count});
  return status.has_value() ? *status : chat::run_server(setup);
}
