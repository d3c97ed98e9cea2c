// The commands that also exist as synod-journal, synod-replay and synod-simulate, and `migrate`.
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>

#include <synod/detail/check.hpp>

#include "tools/command/command.hpp"
#include "tools/journal/synod_journal.hpp"
#include "tools/migrate/migrate.hpp"
#include "tools/replay/replay.hpp"
#include "tools/simulate/simulate.hpp"

namespace synod::command {
namespace {

// Collects the text of both streams, and the fields, for one JSON object.
class JsonOutput final : public tools::Output {
 public:
  explicit JsonOutput(const Call& call) : call_(call) {}

  void write(Stream /*stream*/, std::string_view text) override { answer_.text += text; }
  void set(tools::Fields fields) override { put(fields, answer_.fields); }
  void add(const char* list, tools::Fields fields) override {
    put(fields, answer_.fields[list].emplace_back());
  }

  // Prints the object, and returns `status`.
  int finish(int status) {
    answer_.result = status == kOk || status == kError ? Result(status) : kFailed;
    answer_.fields["exit_status"] = status;
    command::print(call_, answer_);
    return status;
  }

 private:
  static void put(tools::Fields fields, Json& object) {
    for (const tools::Field& field : fields) {
      std::visit([&](const auto& value) { object[field.name] = value; }, field.value);
    }
  }

  const Call& call_;
  Answer answer_;
};

// A global, because the handler for failed checks is a plain function.
JsonOutput* g_json_output = nullptr;

// A simulation or a replay may find a broken invariant. A script still gets its object, with the
// status that a shell gives an aborted program.
[[noreturn]] void answer_failed_check(std::string_view failure) {
  g_json_output->print_line(failure);
  std::_Exit(g_json_output->finish(128 + SIGABRT));
}

int run_verb(const Words& words, tools::Output& output) {
  Words rest(words.begin() + 1, words.end());
  if (words[0] == "simulate") return tools::run_simulate(rest, output);
  if (words[0] == "replay") return tools::run_replay(rest, output);
  if (words[0] == "migrate") return tools::run_migrate(rest, output);
  if (words[0] != "journal") rest.insert(rest.begin(), "recover");
  return tools::run_journal(rest, output);
}

// Each of these commands gives its own meaning to every status, so a lost report keeps the status.
int after_the_report(int status) {
  if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) {
    std::fputs("synod: the command has run, but its report could not be written\n", stderr);
  }
  return status;
}

int run_for_json(const Call& call) {
  JsonOutput output(call);
  g_json_output = &output;
  const CheckFailureHandler before = set_check_failure_handler(answer_failed_check);
  const int status = run_verb(call.words, output);
  set_check_failure_handler(before);
  g_json_output = nullptr;
  return output.finish(status);
}

// A child that a signal ends has printed nothing, so this prints the object.
int await_child(pid_t child, const Call& call) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) return kUnknown;
  }
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  JsonOutput output(call);
  output.print("ended by a signal: %s\n", ::strsignal(WTERMSIG(status)));
  return output.finish(128 + WTERMSIG(status));
}

}  // namespace

bool has_own_program(const std::string& verb) {
  return verb == "journal" || verb == "recover" || verb == "restore" || verb == "simulate" ||
         verb == "replay" || verb == "migrate";
}

int run_program(const Call& call) {
  if (tools::StandardOutput output; !call.json)
    return after_the_report(run_verb(call.words, output));
  // In a child, so that a script gets its object also after a crash.
  std::signal(SIGCHLD, SIG_DFL);  // If the caller ignores it, the child's status is lost.
  const pid_t child = ::fork();
  if (child > 0) return await_child(child, call);
  if (child == 0) ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  return after_the_report(run_for_json(call));
}

}  // namespace synod::command
