#include "chat/harness/process.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "chat/harness/failure.hpp"

namespace chat {
namespace {

void redirect(const std::string& log) {
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  if (!log.empty()) ::dup2(::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0644), STDERR_FILENO);
  ::dup2(STDERR_FILENO, STDOUT_FILENO);
  ::closefrom(STDERR_FILENO + 1);  // The harness's connections must close when it closes them.
}

[[noreturn]] void become(Command command, pid_t parent) {
  ::setpgid(0, 0);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);  // It died before the line above.
  redirect(command.log);
  for (const auto& [name, value] : command.environment) ::setenv(name.c_str(), value.c_str(), 1);
  std::vector<char*> words;
  for (std::string& word : command.words) words.push_back(word.data());
  words.push_back(nullptr);
  ::execvp(words[0], words.data());
  std::fprintf(stderr, "cannot run %s: %s\n", words[0], std::strerror(errno));
  ::_exit(127);
}

// Leaves the process waitable, so the system does not give its id to another one.
siginfo_t look_at(pid_t id, int options) {
  siginfo_t change{};
  while (::waitid(P_PID, id, &change, options | WEXITED | WNOWAIT) < 0 && errno == EINTR) continue;
  return change;
}

}  // namespace

Process::Process(const Command& command) {
  const pid_t parent = ::getpid();
  id_ = ::fork();
  if (id_ < 0) throw Obstacle(std::string("cannot start a process: ") + std::strerror(errno));
  if (id_ == 0) become(command, parent);
  ::setpgid(id_, id_);  // The next step may send a signal before the child has run.
}

Process::~Process() {
  ::kill(-id_, SIGKILL);
  while (::waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
}

void Process::pause() const {
  ::kill(-id_, SIGSTOP);
  look_at(id_, WSTOPPED);
}

void Process::resume() const { ::kill(-id_, SIGCONT); }

std::optional<std::string> Process::end() const {
  const siginfo_t change = look_at(id_, WNOHANG);
  if (change.si_pid == 0) return std::nullopt;
  return (change.si_code == CLD_EXITED ? "ended with status " : "died of signal ") +
         std::to_string(change.si_status);
}

}  // namespace chat
