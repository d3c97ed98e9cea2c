// Commands that synod-journal, synod-replay and synod-simulate run.
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>

#include "command/tool/command.hpp"

namespace synod::command {
namespace {

// Takes the program beside this one, not from PATH, so that both are of one release.
[[noreturn]] void become_program(Words words) {
  if (words[0] == "restore") words[0] = "recover";
  if (words[0] == "recover") words.insert(words.begin(), "journal");
  std::error_code ignored;
  const auto self = std::filesystem::read_symlink("/proc/self/exe", ignored);
  words[0] = self.parent_path() / ("synod-" + words[0]);
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  ::execv(arguments[0], arguments.data());
  const std::string why = std::strerror(errno);
  std::cerr << "synod: cannot run " << words[0] << " (" << why << "): build or install it\n";
  std::_Exit(127);
}

}  // namespace

bool has_own_program(const std::string& verb) {
  return verb == "journal" || verb == "recover" || verb == "restore" || verb == "simulate" ||
         verb == "replay";
}

int run_program(const Call& call) {
  if (!call.json) become_program(call.words);
  int ends[2];
  const pid_t child = ::pipe(ends) == 0 ? ::fork() : -1;
  if (child < 0) return print(call, {kFailed, std::strerror(errno)});
  if (child == 0) {
    ::close(ends[0]);
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) ::dup2(ends[1], stream);
    become_program(call.words);
  }
  ::close(ends[1]);
  std::string text;
  char part[4096];
  for (ssize_t bytes = 0; (bytes = ::read(ends[0], part, sizeof(part))) > 0;)
    text.append(part, bytes);
  int ended = -1;
  ::waitpid(child, &ended, 0);
  const int status = WIFEXITED(ended) ? WEXITSTATUS(ended) : 128 + WTERMSIG(ended);
  Answer answer{status == 0 ? kOk : kFailed, text, {{"exit_status", status}}};
  constexpr std::string_view kKey = "\ncluster_id=";
  if (const std::size_t at = text.rfind(kKey); at != text.npos) {
    answer.fields["cluster_id"] = text.substr(at + kKey.size(), 16);
  }
  print(call, answer);
  return status;
}

}  // namespace synod::command
