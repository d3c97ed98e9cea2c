// The commands. Each checks all its arguments before it does anything.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster.hpp"
#include "common/stats_file.hpp"
#include "words.hpp"

namespace console {

class Console {
 public:
  Console(const Settings& settings, Cluster& cluster) : settings_(settings), cluster_(cluster) {}

  // Runs one line. A wrong command prints its error; CannotRun passes through.
  void run(std::string_view line);
  [[nodiscard]] bool has_ended() const { return has_ended_; }
  // A majority did not answer in time, or a command was wrong under --strict.
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  [[nodiscard]] examples::Figures figures() const;
  [[nodiscard]] static std::vector<std::string_view> completions(std::string_view line);

 private:
  struct Command {
    std::string_view name;
    std::string_view alias;
    std::string_view arguments;
    std::string_view help;
    void (Console::*run)(Words&);
    bool needs_servers = true;

    [[nodiscard]] std::string usage() const;
  };
  static const std::vector<Command> kCommands;

  void dispatch(std::string_view line);
  void complain(const std::string& line);

  void start(Words& words);
  void propose(Words& words);
  void query(Words& words);
  void race(Words& words);
  void crash(Words& words);
  void restart(Words& words);
  void cut(Words& words);
  void heal(Words& words);
  void reset(Words& words);
  void status(Words& words);
  void stats(Words& words);
  void trace(Words& words);
  void help(Words& words);
  void exit(Words& words);

  [[nodiscard]] synod::NodeId any_server(Words& words) const;
  [[nodiscard]] synod::NodeId running_server(Words& words) const;
  [[nodiscard]] std::string status_of(synod::NodeId id) const;
  void decide(std::vector<Proposal> proposals);
  void report(const Proposal& proposal);
  void answer(synod::NodeId id, const std::string& text);

  const Settings& settings_;
  Cluster& cluster_;
  bool has_ended_ = false;
  bool has_failed_ = false;
};

}  // namespace console
