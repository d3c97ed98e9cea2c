// synod: one command for the people who run a cluster. help.cpp describes it.
#include <algorithm>
#include <cstdlib>

#include <absl/strings/numbers.h>

#include <synod/release.hpp>
#include <synod/text.hpp>

#include "tools/command/command.hpp"
#include "tools/shared/flags.hpp"

namespace synod::command {
namespace {

// `time` is a Unit, or an optional one.
template <class Unit, class Time>
tools::Flag time_flag(const char* name, const std::string& units, Time& time) {
  return {name, "a number of " + units + " from 1 to 36500", [&time](std::string_view text) {
            int number = 0;
            if (!absl::SimpleAtoi(std::string(text), &number)) return false;
            time = Unit(number);
            return number >= 1 && number <= 36'500;
          }};
}

tools::Flag group_flag(std::string& group) {
  return {"--group", "the id of a group", [&group](std::string_view text) {
            std::uint64_t id = 0;
            const bool is_number = absl::SimpleAtoi(std::string(text), &id);
            group = std::to_string(id);
            return is_number;
          }};
}

// Takes from the environment what no flag has named. Returns the mistake, or an empty text.
std::string choose_node(Call& call) {
  std::string mistake;
  const auto take = [&mistake](const char* name, std::string& value) {
    if (const char* const found = std::getenv(name)) value = found;
    if (const std::string flaw = flaw_in_argument(value); !flaw.empty())
      mistake = name + (' ' + flaw);
  };
  if (call.admin.empty() && call.connect.empty()) {
    take("SYNOD_ADMIN", call.admin);
    take("SYNOD_CONNECT", call.connect);
  }
  if (call.tls.empty() && !call.connect.empty()) take("SYNOD_TLS_DIR", call.tls);
  if (call.admin.empty() || call.connect.empty()) return mistake;
  return "name the node once: with --admin or SYNOD_ADMIN, or with --connect or SYNOD_CONNECT";
}

// Fills `call`. Returns an answer if the command ends here.
std::optional<Answer> read_call(const Words& words, Call& call) {
  bool wants_help = false;
  bool wants_version = false;
  const tools::CommandLine line = tools::parse_flags(
      words,
      {.flags = {tools::text_flag("--admin", "a node's directory or admin port", call.admin),
                 tools::text_flag("--connect", "a node's HOST:PORT for clients", call.connect),
                 tools::text_flag("--tls",
                                  "the cluster's file, or the directory of a user's certificate",
                                  call.tls),
                 time_flag<std::chrono::days>("--days", "days", call.days), group_flag(call.group),
                 tools::switch_flag("--help", wants_help), tools::switch_flag("-h", wants_help),
                 tools::switch_flag("--json", call.json),
                 time_flag<std::chrono::seconds>("--timeout", "seconds", call.timeout),
                 tools::switch_flag("--version", wants_version)},
       .ends_flags = [&](const Words& read) { return !wants_help && has_own_program(read[0]); }});
  call.words = line.operands;
  if (wants_help) call.words.insert(call.words.begin(), "help");
  if (!call.words.empty() && has_own_program(call.words[0]) && std::erase(call.words, "--json") > 0)
    call.json = true;
  if (!line.mistake.empty())
    return Answer{kError, line.mistake + ": `synod help` lists the options"};
  if (!call.group.empty() && !call.words.empty() && has_own_program(call.words[0]))
    return Answer{kError, "--group before the command names a group of a running host"};
  if (wants_version) return Answer{kOk, "synod " + std::string(kRelease)};
  return std::nullopt;
}

Answer answer_to(Call call) {
  if (call.words.empty()) return {kError, "a command is missing\n\n" + overview()};
  if (call.words == Words{"help"}) return {kOk, overview()};
  const bool wants_help = call.words[0] == "help";
  std::string verb = call.words[wants_help ? 1 : 0];
  if (verb == "member") verb = "members";  // The admin port's spelling.
  if (help_on(verb).empty())
    return {kError,
            "there is no command " + quote_text(verb) + ": `synod help` lists the commands"};
  if (wants_help) return {kOk, help_on(verb)};
  if (verb == "manual") return {kOk, manual()};
  if (verb == "completion") return {kOk, completion()};
  if (verb == "cert") return run_cert(call);
  if (verb == "password") return run_password(call);
  if (const std::string mistake = choose_node(call); !mistake.empty()) return {kError, mistake};
  if (verb == "groups") return run_groups(call);
  if (verb == "found") return found_cluster(call);
  return verb == "wait" ? wait_until_healthy(call) : ask_node(call);
}

int run(int count, char** arguments) {
  Call call;
  const std::optional<Answer> early = read_call(tools::arguments_of(count, arguments), call);
  if (early.has_value()) return print(call, *early);
  if (call.words.empty() || !has_own_program(call.words[0])) return print(call, answer_to(call));
  const bool wants_help =
      call.words[0] != "simulate" && std::ranges::contains(call.words, "--help");
  return wants_help ? print(call, {kOk, help_on(call.words[0])}) : run_program(call);
}

}  // namespace
}  // namespace synod::command

int main(int count, char** arguments) { return synod::command::run(count, arguments); }
