// synod: one command for the people who run a cluster. help.cpp describes it.
#include <getopt.h>

#include <algorithm>
#include <cstdlib>

#include <absl/strings/numbers.h>

#include "tools/command/command.hpp"

namespace synod::command {
namespace {

constexpr option kOptions[] = {{"admin", required_argument, nullptr, 'a'},
                               {"days", required_argument, nullptr, 'd'},
                               {"help", no_argument, nullptr, 'h'},
                               {"json", no_argument, nullptr, 'j'},
                               {"timeout", required_argument, nullptr, 't'},
                               {"version", no_argument, nullptr, 'v'},
                               {}};
constexpr int kWord = 1;  // What getopt_long() returns for an argument that is not an option.

// Returns an answer if the command ends here.
std::optional<Answer> take_option(int kind, Call& call) {
  int number = 0;
  if ((kind == 'd' || kind == 't') &&
      (!absl::SimpleAtoi(optarg, &number) || number < 1 || number > 36'500)) {
    return Answer{kError, std::string(kind == 'd' ? "--days" : "--timeout, in seconds,") +
                              " needs a number from 1 to 36500"};
  }
  if (kind == kWord) call.words.emplace_back(optarg);
  if (kind == 'a') call.admin = optarg;
  if (kind == 'd') call.days = std::chrono::days(number);
  if (kind == 'h') call.words.insert(call.words.begin(), "help");
  if (kind == 'j') call.json = true;
  if (kind == 't') call.timeout = std::chrono::seconds(number);
  if (kind == 'v') return Answer{kOk, "synod " SYNOD_VERSION};
  if (kind == '?') return Answer{kError, "`synod help` lists the options"};
  return std::nullopt;
}

Answer answer_to(const Call& call) {
  if (call.words.empty()) return {kError, "a command is missing\n\n" + overview()};
  if (call.words == Words{"help"}) return {kOk, overview()};
  const bool wants_help = call.words[0] == "help";
  std::string verb = call.words[wants_help ? 1 : 0];
  if (verb == "member") verb = "members";  // The admin port's spelling.
  if (help_on(verb).empty())
    return {kError, "there is no command \"" + verb + "\": `synod help` lists the commands"};
  if (wants_help) return {kOk, help_on(verb)};
  if (verb == "manual") return {kOk, manual()};
  if (verb == "completion") return {kOk, completion()};
  if (verb == "cert") return run_cert(call);
  if (verb == "password") return run_password(call);
  return verb == "wait" ? wait_until_healthy(call) : ask_node(call);
}

int run(int count, char** arguments) {
  Call call;
  if (const char* const admin = std::getenv("SYNOD_ADMIN")) call.admin = admin;
  const auto is_passed_on = [&] { return !call.words.empty() && has_own_program(call.words[0]); };
  std::optional<Answer> early;
  for (int kind = 0;
       !is_passed_on() && (kind = getopt_long(count, arguments, "-h", kOptions, nullptr)) != -1;) {
    if (auto answer = take_option(kind, call)) early = std::move(answer);
  }
  if (early.has_value()) return print(call, *early);
  call.words.insert(call.words.end(), arguments + optind, arguments + count);
  if (!is_passed_on()) return print(call, answer_to(call));
  if (std::erase(call.words, "--json") > 0) call.json = true;
  const bool wants_help =
      call.words[0] != "simulate" && std::ranges::count(call.words, "--help") > 0;
  return wants_help ? print(call, {kOk, help_on(call.words[0])}) : run_program(call);
}

}  // namespace
}  // namespace synod::command

int main(int count, char** arguments) { return synod::command::run(count, arguments); }
