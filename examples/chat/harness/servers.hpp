// The server processes of one run, with their ports, directories and links.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <asio/io_context.hpp>

#include "chat/address.hpp"
#include "chat/harness/ports.hpp"
#include "chat/harness/process.hpp"
#include "chat/harness/scenario.hpp"

namespace chat {

struct ServersOptions {
  std::string binary = {};
  std::uint64_t verbosity = 0;
  std::string data_root = {};  // Empty: the temporary directory.
  bool keeps_data = false;
  bool uses_any_ports = false;  // Free ones, in place of those in the scenario.
};

class Servers {
 public:
  // Creates a directory for the run. Throws an Obstacle if it cannot.
  Servers(asio::io_context& io, const ServersOptions& options, const Scenario& scenario);
  // Kills the servers, and deletes the directory unless it is to be kept.
  ~Servers();

  // These two kill the server first, if it runs. They throw an Obstacle if its port is taken.
  void start(const Step& step);
  void restart(ServerId id);
  void crash(ServerId id);
  void wipe(ServerId id);
  void set_paused(ServerId id, bool is_paused);
  // Each server then hears only its own group. A server in no group is isolated.
  void partition(const Groups& groups);
  void heal();
  // Throws a Failure if a server has ended by itself.
  void check();

  [[nodiscard]] Address address(ServerId id) const;
  [[nodiscard]] bool is_running(ServerId id) const;
  // The server must answer: it is awake, and linked with an awake majority.
  [[nodiscard]] bool has_majority(ServerId id) const;
  [[nodiscard]] std::vector<ServerId> with_majority() const;
  [[nodiscard]] bool is_complete() const { return with_majority().size() == count_; }

 private:
  struct Server {
    Step start;
    std::optional<Process> process;
    bool is_paused = false;
  };

  [[nodiscard]] Command command(const Step& start) const;
  [[nodiscard]] std::string path(const std::string& kind, ServerId id) const;
  [[nodiscard]] bool are_linked(ServerId one, ServerId other) const;
  void write_cut_files() const;

  const ServersOptions& options_;
  std::uint64_t count_;
  PortRange ports_;  // For the links between the servers, and then for clients.
  std::filesystem::path directory_;
  std::map<ServerId, Server> servers_;
  std::optional<Groups> groups_;
  bool has_partitions_;
};

}  // namespace chat
