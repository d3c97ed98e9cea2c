#include "console.hpp"

#include <algorithm>
#include <chrono>
#include <iostream>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <synod/limits.hpp>

#include "common/prompt.hpp"
#include "errors.hpp"

namespace console {

const std::vector<Console::Command> Console::kCommands = {
    {"start", "s", "N", "start the servers #1 to #N", &Console::start, false},
    {"propose", "p", "ID VALUE", "a server proposes the rest of the line", &Console::propose},
    {"query", "q", "ID [majority]", "what a server has learned, or a majority knows",
     &Console::query},
    {"race", "", "ID VALUE ID VALUE ...", "several servers propose at once", &Console::race},
    {"crash", "c", "ID", "a server stops, and loses all but its disk", &Console::crash},
    {"restart", "r", "ID", "a server comes back from its disk", &Console::restart},
    {"cut", "", "ID ID", "break the link between two servers", &Console::cut},
    {"heal", "", "", "mend all links", &Console::heal},
    {"reset", "", "", "begin a new instance, in which no value is chosen", &Console::reset},
    {"status", "", "", "what each server has promised, accepted and learned", &Console::status},
    {"stats", "", "", "count connections, syncs and messages", &Console::stats},
    {"trace", "", "on|off", "show or hide requests and responses", &Console::trace, false},
    {"help", "h", "", "show this list", &Console::help, false},
    {"exit", "x", "", "leave; so do `quit` and the end of the input", &Console::exit, false}};

std::string Console::Command::usage() const {
  return std::string(name) + (arguments.empty() ? "" : " ") + std::string(arguments);
}

void Console::run(std::string_view line) {
  try {
    dispatch(line);
  } catch (const Mistake& mistake) {
    complain(std::string("error: ") + mistake.what());
  }
}

void Console::dispatch(std::string_view line) {
  if (line.size() > examples::kLineBytesMax) throw Mistake("the line is too long. Shorten it.");
  Words words(line);
  const std::string name = words.is_empty() ? "#" : words.keyword();
  if (name.starts_with('#')) return;
  const auto command = std::ranges::find_if(kCommands, [&name](const Command& each) {
    return each.name == (name == "quit" ? "exit" : name) || each.alias == name;
  });
  if (command == kCommands.end()) return complain("Unknown command. Type `help` for a list.");
  cluster_.trace().draw(Happening::kNarration, {}, "Paxos> " + printable(line));
  if (command->needs_servers && cluster_.size() == 0) {
    throw Mistake("servers haven't started. Run `start N` first.");
  }
  words.set_usage(command->usage());
  if (command->arguments.empty()) words.expect_end();
  (this->*command->run)(words);
}

void Console::complain(const std::string& line) {
  std::cerr << line + "\n";
  if (settings_.is_strict) has_failed_ = has_ended_ = true;
}

std::vector<std::string_view> Console::completions(std::string_view line) {
  const std::string begun = absl::AsciiStrToLower(std::string(line));
  std::vector<std::string_view> names;
  for (const Command& command : kCommands) {
    if (command.name.starts_with(begun)) names.push_back(command.name);
  }
  return names;
}

synod::NodeId Console::any_server(Words& words) const {
  const std::optional<std::uint64_t> id = words.number();
  if (id == 0u) throw Mistake("#0 is the client and takes no part.");
  if (id && *id <= cluster_.size()) return synod::NodeId(*id);
  throw Mistake(
      absl::StrCat("server id doesn't exist. Use an id from 1 to ", cluster_.size(), "."));
}

synod::NodeId Console::running_server(Words& words) const {
  const synod::NodeId id = any_server(words);
  if (cluster_.servers().contains(id)) return id;
  throw Mistake("server " + name_of(id) + " is down. Run `restart " + to_string(id) + "` first.");
}

// --- Choosing ------------------------------------------------------------------------------------

void Console::propose(Words& words) {
  const synod::NodeId id = running_server(words);
  decide({{id, words.rest_as_value()}});
}

void Console::race(Words& words) {
  constexpr std::size_t kProposalsMax = 256;
  std::vector<Proposal> proposals;
  while (proposals.size() < 2 || (!words.is_empty() && proposals.size() < kProposalsMax)) {
    const synod::NodeId id = running_server(words);
    proposals.push_back({id, words.word_as_value()});
  }
  words.expect_end();
  decide(std::move(proposals));
}

void Console::query(Words& words) {
  const synod::NodeId id = running_server(words);
  const bool asks_majority = !words.is_empty();
  if (asks_majority && words.keyword() != "majority") words.refuse("only `majority` can follow");
  words.expect_end();
  if (asks_majority) return decide({{id, std::nullopt}});
  cluster_.trace().handles_command(id, "Query");
  cluster_.catch_up(cluster_.server(id));
  answer(id, cluster_.server(id).learned().value_or("not learn yet"));
}

void Console::decide(std::vector<Proposal> proposals) {
  cluster_.decide(proposals);
  for (const Proposal& proposal : proposals) report(proposal);
}

void Console::report(const Proposal& proposal) {
  const auto& [id, value, is_decided, chosen] = proposal;
  if (!value && is_decided) return answer(id, chosen.value_or("no value is chosen"));
  std::string line =
      value ? "proposal value `" + printable(*value) + "` " : "Server " + name_of(id) + " Answer: ";
  if (is_decided) {
    line += chosen == value ? "success." : "fail, `" + printable(*chosen) + "` is chosen.";
  } else {
    const auto timeout = settings_.timeout / std::chrono::milliseconds(1);
    absl::StrAppend(&line, "undecided: no majority within ", timeout, " ms.");
    has_failed_ = true;
  }
  print(line);
  cluster_.trace().draw(is_decided ? Happening::kAppendAnswered : Happening::kAppendFailed, id,
                        line);
}

void Console::answer(synod::NodeId id, const std::string& text) {
  const std::string line = "Server " + name_of(id) + " Answer: " + printable(text) + ".";
  print(line);
  cluster_.trace().draw(Happening::kReadAnswered, id, line);
}

// --- Servers and links ---------------------------------------------------------------------------

void Console::start(Words& words) {
  const std::uint64_t servers = words.number().value_or(0);
  words.expect_end();
  if (cluster_.size() > 0) {
    throw Mistake("servers have started already. Run `reset` to choose a new value, or `exit`.");
  }
  const std::uint64_t servers_max = synod::Limits().members_max;
  if (servers >= 1 && servers <= servers_max) return cluster_.start(servers);
  words.refuse(absl::StrCat("N must be from 1 to ", servers_max));
}

void Console::crash(Words& words) {
  const synod::NodeId id = running_server(words);
  words.expect_end();
  cluster_.crash(id);
}

void Console::restart(Words& words) {
  const synod::NodeId id = any_server(words);
  words.expect_end();
  if (!cluster_.servers().contains(id)) return cluster_.restart(id);
  throw Mistake("server " + name_of(id) + " is up. Run `crash " + to_string(id) + "` first.");
}

void Console::cut(Words& words) {
  const synod::NodeId a = any_server(words);
  const synod::NodeId b = any_server(words);
  words.expect_end();
  if (a == b) words.refuse("a link joins two different servers");
  cluster_.links().cut(a, b);
}

void Console::heal(Words& /*words*/) { cluster_.links().heal(); }
void Console::reset(Words& /*words*/) { cluster_.reset(); }
void Console::exit(Words& /*words*/) { has_ended_ = true; }

}  // namespace console
