// Commands that synod-journal, synod-replay and synod-simulate run.
#include <regex.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <iostream>

#include <absl/strings/str_split.h>

#include "tools/command/command.hpp"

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

// A line that the programs print. If you reword such a line, change its pattern too.
struct LineForm {
  const char* pattern;
  const char* keys;            // One for each group. A leading # marks a number.
  const char* list = nullptr;  // If set, each such line adds an object to this list.
};
constexpr LineForm kLineForms[] = {
    {"^journal of node ([0-9]+), incarnation ([0-9a-f]+)", "#node incarnation"},
    {"^backup of node ([0-9]+) in cluster ([0-9a-f]+), up to round ([0-9]+): (whole)$",
     "#node cluster_id #last_round condition"},
    {"^journal of .* rounds up to ([0-9]+): checked, (whole)$", "#last_round condition"},
    {"^whole up to batch ([0-9]+), .* ([0-9]+)$", "#last_batch #durable_batch"},
    {"^(whole)$", "condition"},
    {"^(torn|damaged): (the next start|entries or votes)", "condition"},
    {"^snapshot=([^ ]+) round=([0-9]+) bytes=([0-9]+)$", "file #round #bytes", "snapshots"},
    {"^bad ([^ :]+):? (.*)", "file what", "problems"},
    {"^[Tt]his [a-z ]*is a (copy)[.:]", "origin"},
    {"^(adopted): the node", "origin"},
    {"^Together .* cluster ([0-9a-f]+) up to round ([0-9]+)", "old_cluster_id #last_round"},
    {"^- Rounds ([0-9]+) to ([0-9]+) ([^.:]+)", "#first #last what", "risks"},
    {"^cluster_id=([0-9a-f]+)$", "cluster_id"},
    {"^node=([0-9]+) from=(.+) to=(.+) turns=([0-9]+) round=([0-9]+) log_digest=(.+) output=(.+)",
     "#node from to #turns #round log_digest output", "replays"},
    {"^seed ([0-9]+) (ok|FAILED|beyond recovery): ([0-9]+) rounds.* hash ([0-9a-f]+)",
     "seed verdict #rounds hash", "runs"},
};

void add_fields(const LineForm& form, const Words& lines, Json& fields) {
  regex_t pattern;
  if (::regcomp(&pattern, form.pattern, REG_EXTENDED) != 0) return;
  const Words keys = absl::StrSplit(form.keys, ' ');
  std::vector<regmatch_t> groups(keys.size() + 1);
  for (const std::string& line : lines) {
    if (::regexec(&pattern, line.c_str(), groups.size(), groups.data(), 0) != 0) continue;
    Json& object = form.list != nullptr ? fields[form.list].emplace_back() : fields;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const regmatch_t& group = groups[i + 1];
      const std::string value = line.substr(group.rm_so, group.rm_eo - group.rm_so);
      if (keys[i].starts_with('#')) {
        object[keys[i].substr(1)] = std::strtoull(value.c_str(), nullptr, 10);
      } else {
        object[keys[i]] = value;
      }
    }
  }
  ::regfree(&pattern);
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
  Answer answer{status == kOk || status == kError ? Result(status) : kFailed,
                text,
                {{"exit_status", status}}};
  const Words lines = absl::StrSplit(text, '\n');
  for (const LineForm& form : kLineForms) add_fields(form, lines, answer.fields);
  print(call, answer);
  return status;
}

}  // namespace synod::command
