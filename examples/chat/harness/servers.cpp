#include "chat/harness/servers.hpp"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <iostream>

#include <absl/strings/str_cat.h>
#include <synod/status_line.hpp>

#include "chat/connection.hpp"
#include "chat/harness/failure.hpp"

namespace chat {
namespace {

std::uint64_t count_of(const Scenario& scenario) {
  std::uint64_t count = 1;
  for (const Step& step : scenario) count = std::max(count, step.servers);
  return count;
}

std::filesystem::path new_directory(std::filesystem::path root) {
  std::error_code error;
  if (root.empty()) root = std::filesystem::temp_directory_path(error);
  if (!error) std::filesystem::create_directories(root, error);
  std::string name = std::filesystem::absolute(root / "synod-chat-XXXXXX");
  if (!error && ::mkdtemp(name.data()) != nullptr) return name;
  throw Obstacle("cannot create " + name + ": " + (error ? error.message() : std::strerror(errno)) +
                 "; choose another --data-root");
}

// With a colon before it, if there is one.
std::string last_line_of(const std::string& path) {
  std::ifstream file(path);
  if (!file.seekg(-400, std::ios::end)) file = std::ifstream(path);
  std::string last;
  for (std::string line; std::getline(file, line);) last = ": " + synod::one_line(line);
  return last;
}

}  // namespace

Servers::Servers(asio::io_context& io, const ServersOptions& options, const Scenario& scenario)
    : options_(options),
      count_(count_of(scenario)),
      ports_(io, 2 * count_),
      directory_(new_directory(options.data_root)),
      has_partitions_(std::ranges::contains(scenario, StepType::kPartition, &Step::type)) {}

Servers::~Servers() {
  servers_.clear();
  std::error_code ignored;
  if (!options_.keeps_data) std::filesystem::remove_all(directory_, ignored);
  if (options_.keeps_data)
    std::cerr << "The data and the logs are in " << directory_.string() << '\n';
}

void Servers::start(const Step& step) {
  servers_[*step.id].start = step;
  restart(*step.id);
}

void Servers::restart(ServerId id) {
  crash(id);
  // Otherwise the steps would talk to that other program.
  if (is_listening(address(id), std::chrono::seconds(1))) {
    throw Obstacle(
        absl::StrCat("port ", address(id).port, " is taken: free it, or use --any-ports"));
  }
  Server& server = servers_.at(id);
  server.process.emplace(command(server.start));
  server.is_paused = false;
}

Command Servers::command(const Step& start) const {
  using std::to_string;
  const ServerId id = *start.id;
  Command command{.words = {options_.binary, "-i", to_string(id), "-p", to_string(address(id).port),
                            "-c", to_string(start.servers)},
                  .environment = {{"SYNOD_DATA_DIR", path("data", id)},
                                  {"SYNOD_PEER_PORT", to_string(ports_.first())}},
                  .log = options_.verbosity > 0 ? "" : path("log", id)};
  if (options_.verbosity > 0) command.words.emplace_back("-").append(options_.verbosity, 'v');
  command.words.append_range(start.arguments);
  // A server reads this file for each message, which takes time.
  if (has_partitions_) command.environment["SYNOD_CUT_FILE"] = path("cut", id);
  return command;
}

void Servers::crash(ServerId id) {
  check();
  if (is_running(id)) servers_.at(id).process.reset();
}

void Servers::wipe(ServerId id) {
  crash(id);
  std::error_code error;
  std::filesystem::remove_all(path("data", id), error);
  if (error) throw Obstacle("cannot delete " + path("data", id) + ": " + error.message());
}

void Servers::set_paused(ServerId id, bool is_paused) {
  if (!is_running(id)) return;
  Server& server = servers_.at(id);
  server.is_paused = is_paused;
  is_paused ? server.process->pause() : server.process->resume();
}

void Servers::partition(const Groups& groups) {
  groups_ = groups;
  write_cut_files();
}

void Servers::heal() {
  groups_.reset();
  write_cut_files();
}

void Servers::write_cut_files() const {
  for (ServerId id = 0; id < count_; ++id) {
    const std::string draft = path("cut", id) + ".new";
    std::ofstream file(draft);
    for (ServerId other = 0; other < count_; ++other) {
      if (!are_linked(id, other)) file << other + 1 << '\n';  // The file lists nodes.
    }
    if (!file.flush() || std::rename(draft.c_str(), path("cut", id).c_str()) != 0) {
      throw Obstacle("cannot write " + path("cut", id));
    }
  }
}

void Servers::check() {
  for (auto& [id, server] : servers_) {
    const std::optional<std::string> end = server.process ? server.process->end() : std::nullopt;
    if (!end.has_value()) continue;
    server.process.reset();
    throw Failure(absl::StrCat("server ", id, " ", *end, last_line_of(path("log", id))));
  }
}

Address Servers::address(ServerId id) const {
  return {"127.0.0.1",
          options_.uses_any_ports ? ports_.first() + count_ + id : servers_.at(id).start.port};
}

bool Servers::is_running(ServerId id) const {
  return servers_.contains(id) && servers_.at(id).process.has_value();
}

bool Servers::has_majority(ServerId id) const {
  const auto is_awake = [this](ServerId each) {
    return is_running(each) && !servers_.at(each).is_paused;
  };
  std::uint64_t reached = 0;
  for (ServerId other = 0; other < count_; ++other)
    reached += is_awake(other) && are_linked(id, other);
  return is_awake(id) && 2 * reached > servers_.at(id).start.servers;
}

std::vector<ServerId> Servers::with_majority() const {
  std::vector<ServerId> ids;
  for (const auto& [id, server] : servers_) {
    if (has_majority(id)) ids.push_back(id);
  }
  return ids;
}

bool Servers::are_linked(ServerId one, ServerId other) const {
  if (one == other || !groups_.has_value()) return true;
  return std::ranges::any_of(*groups_, [one, other](const std::vector<ServerId>& group) {
    return std::ranges::contains(group, one) && std::ranges::contains(group, other);
  });
}

std::string Servers::path(const std::string& kind, ServerId id) const {
  return directory_ / absl::StrCat(kind, "-", id);
}

}  // namespace chat
