#include "ledger/commands.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <optional>
#include <span>
#include <string_view>

#include <absl/strings/str_format.h>
#include <synod/text.hpp>

#include "common/command_line.hpp"
#include "common/prompt.hpp"
#include "ledger/exit_status.hpp"
#include "ledger/follow.hpp"
#include "ledger/output.hpp"

namespace ledger {
namespace {

using Words = std::span<const std::string>;

int report(const absl::Status& error) {
  return complain(exit_status_of(error), std::string(error.message()));
}

// Calls `use` with the number in `word`.
template <class Use>
int with_number(const std::string& word, Use use) {
  const std::optional<std::uint64_t> number = examples::parse_number(word, 0, INT64_MAX);
  if (number.has_value()) return use(static_cast<std::int64_t>(*number));
  return complain(kWrongUsage,
                  synod::quote_text(word) + " is not a whole number from 0 to 2^63 - 1");
}

int make_change(Connection& connection, const Change& change) {
  const absl::StatusOr<Verdict> verdict = connection.append(change);
  if (verdict.ok()) {
    std::cout << (*verdict == "ok" ? "" : "refused ") << *verdict << '\n';
    return *verdict == "ok" ? kDone : kRefused;
  }
  const int status = report(verdict.status());
  if (status != kNoAnswer) return status;
  return complain(status, "to learn the outcome, repeat: " + command_of(change));
}

int open_account(Connection& connection, Words words) {
  return with_number(words[1], [&](std::int64_t amount) {
    return make_change(connection, Open{synod::unescape_text(words[0]), amount});
  });
}

int make_transfer(Connection& connection, Words words) {
  return with_number(words[3], [&](std::int64_t amount) {
    return make_change(connection,
                       Transfer{synod::unescape_text(words[0]), synod::unescape_text(words[1]),
                                synod::unescape_text(words[2]), amount});
  });
}

int print_balance(Connection& connection, Words words) {
  const auto answer = connection.ask(
      {"SELECT balance FROM accounts WHERE name = ?", {synod::unescape_text(words[0])}});
  if (!answer.ok()) return report(answer.status());
  const auto& rows = answer->value.rows;
  if (rows.empty()) std::cout << "refused unknown-account\n";
  for (const auto& row : rows) std::cout << std::get<std::int64_t>(row.at(0)) << '\n';
  return rows.empty() ? kRefused : kDone;
}

template <bool kNamesCluster>
int print_view(Connection& connection, Words /*words*/) {
  const auto answer = connection.ask({"SELECT name, balance FROM accounts ORDER BY name"});
  if (!answer.ok()) return report(answer.status());
  std::cout << "round "
            << (kNamesCluster ? to_string(answer->position()) : to_string(answer->round)) << '\n';
  for (const auto& row : answer->value.rows) {
    std::cout << word_of(std::get<std::string>(row.at(0))) << ' '
              << std::get<std::int64_t>(row.at(1)) << '\n';
  }
  return kDone;
}

int print_query(Connection& connection, Words words) {
  const auto answer = connection.ask({words[0]});
  if (!answer.ok()) return report(answer.status());
  print_table(answer->value);
  return kDone;
}

template <Until kUntil>
int print_changes(Connection& connection, Words words) {
  const auto after = synod::parse_feed_position(words.empty() ? "0" : words[0]);
  if (after.has_value()) return print_feed(connection, *after, kUntil);
  return complain(kWrongUsage,
                  synod::quote_text(words[0]) + " is not a whole number, nor ROUND@CLUSTER");
}

struct Command {
  std::string name;
  std::string arguments;  // One in brackets is optional.
  std::string help;
  int (*run)(Connection&, Words);

  [[nodiscard]] bool takes(std::size_t count) const {
    const std::size_t all = synod::split_words(arguments).size();
    return count == all || (count + 1 == all && arguments.ends_with(']'));
  }
  [[nodiscard]] std::string usage() const {
    return arguments.empty() ? name : name + ' ' + arguments;
  }
};

const std::array<Command, 8> kCommands = {{
    {"open", "ACCOUNT AMOUNT", "opens an account with this balance", open_account},
    {"transfer", "ID PAYER PAYEE AMOUNT", "moves money, at most once for each ID", make_transfer},
    {"balance", "ACCOUNT", "prints the balance", print_balance},
    {"view", "", "prints a round, and all balances in it", print_view<false>},
    {"position", "", "the same with ROUND@CLUSTER, which notices a restore", print_view<true>},
    {"sql", "STATEMENT", "runs a query that only reads", print_query},
    {"follow", "[POSITION]", "prints each change after that one, for ever",
     print_changes<Until::kForEver>},
    {"history", "[POSITION]", "the same, up to now", print_changes<Until::kCaughtUp>},
}};

// A statement of SQL takes the rest of the line.
std::vector<std::string> words_in(std::string_view line) {
  const std::vector<std::string_view> words = synod::split_words(line);
  if (words.size() < 2 || words[0] != "sql") return {words.begin(), words.end()};
  return {"sql", std::string(line.substr(words[1].data() - line.data()))};
}

}  // namespace

std::string help_of_commands() {
  std::string help;
  for (const Command& command : kCommands) {
    absl::StrAppendFormat(&help, "  %-32s%s\n", command.usage(), command.help);
  }
  return help;
}

int run_command(Connection& connection, const std::vector<std::string>& words) {
  const auto* const command = std::ranges::find(kCommands, words.front(), &Command::name);
  if (command == kCommands.end()) {
    return complain(kWrongUsage, synod::quote_text(words.front()) + " is no command: see --help");
  }
  if (!command->takes(words.size() - 1)) return complain(kWrongUsage, "usage: " + command->usage());
  const int status = command->run(connection, Words(words).subspan(1));
  return std::cout.flush() ? status : complain(kNoAnswer, "cannot write the output");
}

int run_commands_from_input(Connection& connection) {
  int last_failure = kDone;
  while (const std::optional<std::string> line = examples::read_text_line("ledger> ")) {
    if (line->size() > examples::kLineBytesMax) return complain(kWrongUsage, "a line is too long");
    const std::vector<std::string> words = words_in(*line);
    const int status = words.empty() ? kDone : run_command(connection, words);
    if (status != kDone) last_failure = status;
    if (status != kDone && status != kRefused && !examples::reads_from_a_terminal()) break;
  }
  return last_failure;
}

}  // namespace ledger
