// A child process.
#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace chat {

struct Command {
  std::vector<std::string> words;
  std::map<std::string, std::string> environment;  // In addition to the harness's own.
  std::string log;  // The process appends its output to this file. Empty: to standard error.
};

// For a program with one thread. The system kills the process if this program dies.
class Process {
 public:
  // Throws an Obstacle if the system refuses.
  explicit Process(const Command& command);
  // Kills the process and its children with SIGKILL, and waits for its end.
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  // Returns when the process has stopped.
  void pause() const;
  void resume() const;
  // Such as "ended with status 3"; nothing while it runs.
  [[nodiscard]] std::optional<std::string> end() const;

 private:
  pid_t id_;  // Also of its process group.
};

}  // namespace chat
