// What the conversations of one node share. All of it runs on the node's thread, without I/O.
#pragma once

#include <synod/users.hpp>

#include "store/server/jobs/reporter.hpp"
#include "store/server/peers/roll_call.hpp"
#include "store/server/peers/sentinel.hpp"

namespace store {

// Who may do what.
struct Accounts {
  bool needs_login = false;
  std::optional<synod::Users> users = {};  // Not set: each user with a certificate may write.
  std::set<std::string> admins = {};
  std::function<bool(Text user, Text password)> has_password = [](Text, Text) { return false; };

  // For a user who has proved their name. The name is empty otherwise.
  [[nodiscard]] Rights rights_of(const std::string& user) const;
};

struct Settings {
  Accounts accounts = {};
  ClientLimits clients = {};
  std::uint64_t memory_max = UINT64_MAX;
  Clients::Log log = [](const std::string&) {};
  std::string sentinel_name = "mymaster";
  std::string announced_address = {};  // Empty: the one that each client has reached.
  ProcessId process = 1;
  int sentinel_patience_ticks = 35;
};

struct CommandCount {
  std::uint64_t calls = 0;
  std::chrono::nanoseconds time = {};  // Until the reply, without a wait for a key.
};

struct Counters {
  void count(Text command, std::chrono::nanoseconds time, std::int64_t calls = 1) {
    CommandCount& counted = by_command[command];
    counted.calls += static_cast<std::uint64_t>(calls);
    counted.time += time;
  }

  std::map<Text, CommandCount> by_command;
  std::uint64_t commands = 0;
  std::uint64_t failed_commands = 0;  // The cluster gave no answer.
  std::uint64_t failed_logins = 0;
  std::uint64_t rejected_connections = 0;
};

// A number that both INFO and the metrics show.
struct Figure {
  Text section, field, metric, help;
  std::uint64_t value;
};

struct Server final : Listener {
  Server(Backend& its_backend, Settings its_settings)
      : backend(its_backend), settings(std::move(its_settings)) {}

  void log_in(Client& client, const std::string& user) const;
  // Clients that have logged in get their new rights, or are closed.
  void set_accounts(Accounts accounts);
  [[nodiscard]] std::vector<Figure> figures() const;

  void on_published(Text channel, Text message, bool is_sharded) override;
  void on_changed(std::size_t database, Text key) override { waiters.on_changed(database, key); }
  void on_all_changed() override { waiters.check_all(); }
  void on_called(Ticket ticket) override {
    if (ticket.process == settings.process) waiters.on_called(ticket.number);
  }
  void on_loaded() override;
  void on_note(std::uint64_t from, Note note);
  // The clients that wait would never notice, so they must connect to another node.
  void on_cut_off();
  // The node has not been ready for long: it has no leader or no state, or is no member.
  void on_out_of_service();
  // From now on, each client gets the replies to what it has sent so far, and is then closed.
  void begin_stop();
  // Whether that is done.
  [[nodiscard]] bool has_finished() const;

  Backend& backend;
  Settings settings;  // Only the accounts change.
  const std::chrono::steady_clock::time_point started = std::chrono::steady_clock::now();
  Clients clients{settings.clients, settings.log};
  Subscriptions subscriptions{
      clients, settings.clients.busy_max,
      [this](Topic topic, const std::string& name) { reporter.note_count(topic, name); }};
  Waiters waiters{backend, settings.process};
  Reporter reporter{backend, settings.process, clients, subscriptions, waiters};
  Sentinel sentinel{backend, subscriptions, settings.sentinel_name,
                    settings.sentinel_patience_ticks};
  RollCall roll_call{backend};
  std::uint64_t last_ticket = 0;
  bool is_stopping = false;
  Counters counters;
  std::uint64_t job_bytes = 0;  // Of all jobs under way, even those whose clients have left.
  bool is_in_service = false;   // It has been ready, and has not left the service since.
};

[[nodiscard]] std::uint64_t seconds_since(std::chrono::steady_clock::time_point then);

}  // namespace store
