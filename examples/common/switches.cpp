#include "common/switches.hpp"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <map>
#include <optional>
#include <random>
#include <utility>
#include <variant>

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <synod/message.hpp>
#include <synod/text.hpp>

#include "common/addresses.hpp"
#include "common/stats_path.hpp"

namespace examples {
namespace {

constexpr std::uint64_t kAnyNumber = std::numeric_limits<std::uint64_t>::max();
using Halves = std::pair<std::string, std::string>;

// "0.1" or "10%".
std::optional<double> parse_probability(std::string_view text) {
  if (!text.ends_with('%')) return parse_real(text, 0, 1);
  const std::optional<double> percent = parse_real(text.substr(0, text.size() - 1), 0, 100);
  return percent.has_value() ? std::optional(*percent / 100) : std::nullopt;
}

void add_probability(CommandLine& line, const Option& option, double& target) {
  line.add(option, [&target](const std::string& value) {
    const std::optional<double> probability = parse_probability(value);
    target = probability.value_or(target);
    return probability.has_value() ? "" : "a probability such as 0.1 or 10%";
  });
}

std::string read_delay(const std::string& value, synod::FaultOptions& faults) {
  const Halves range = absl::StrSplit(value, absl::MaxSplits('-', 1));
  const auto min = parse_number(range.first, 0, 60'000);
  const auto max = range.first == value ? min : parse_number(range.second, 0, 60'000);
  if (!min || !max || *min > *max) return "milliseconds such as 5 or 1-20, at most 60000";
  faults.delay_min = std::chrono::milliseconds(*min);
  faults.delay_max = std::chrono::milliseconds(*max);
  return {};
}

template <class... Kinds>
bool is_kind(const std::string& name, const std::variant<Kinds...>*) {
  return ((synod::kind_of(Kinds{}) == name) || ...);
}

// The library's name for a type of message; nothing if there is no such type.
std::optional<std::string> type_named(const std::string& given) {
  static const std::map<std::string, std::string> kOtherNames = {
      {"1a", "prepare"},    {"1b", "promise"},    {"2a", "propose"},
      {"2b", "acceptance"}, {"submit", "submit"}, {"ack", "ack"}};
  const std::string name = absl::AsciiStrToLower(given);
  if (const auto other = kOtherNames.find(name); other != kOtherNames.end()) return other->second;
  const bool is_known = name != "note" && is_kind(name, static_cast<synod::Message*>(nullptr));
  return is_known ? std::optional(name) : std::nullopt;
}

// TYPE=P[:firstN],…
std::string read_type_losses(const std::string& value, synod::FaultOptions& faults) {
  for (const std::string& rule : value.empty() ? std::vector{value} : synod::split_list(value)) {
    const Halves sides = absl::StrSplit(rule, absl::MaxSplits('=', 1));
    const Halves amount = absl::StrSplit(sides.second, absl::MaxSplits(":first", 1));
    const std::optional<std::string> type = type_named(sides.first);
    const std::optional<double> probability = parse_probability(amount.first);
    const auto first =
        amount.first == sides.second ? 0 : parse_number(amount.second, 1, kAnyNumber);
    if (!type) return "types such as submit, 1A, 1B, 2A, 2B, ack or fetch";
    if (!probability || !first) return "rules such as 2B=0.5,submit=1:first3";
    faults.type_losses.push_back({*type, *probability, *first});
  }
  return {};
}

// docs/formats/journal.md lists a journal's files.
bool holds_journal(const std::string& directory) {
  std::error_code missing;
  for (const auto& file : std::filesystem::directory_iterator(directory, missing)) {
    if (file.path().filename().string().starts_with("segment-")) return true;
  }
  return false;
}

}  // namespace

void add_verbosity(CommandLine& line, std::uint64_t& verbosity, const std::string& help) {
  const char* const variable = std::getenv("SYNOD_LOG");
  const std::string level = absl::AsciiStrToLower(variable != nullptr ? variable : "");
  const bool is_off = level == "false" || level == "off" || level == "no";
  if (!level.empty()) verbosity = parse_number(level, 0, 9).value_or(is_off ? 0 : 1);
  line.count("-v,--verbose", help + " (Env:SYNOD_LOG)", verbosity);
}

void add_transport_switches(CommandLine& line, Switches& switches,
                            std::vector<std::string> transports) {
  line.choice({"--transport", "", "How messages travel"}, switches.transport,
              std::move(transports));
  line.text({"--interface", "ADDRESS|NAME", "The interface for multicast (default 127.0.0.1)",
             "SYNOD_INTERFACE"},
            switches.interface);
  line.add_check([&line, &switches] {
    const bool checks = line.only_checks() && switches.transport == "multicast";
    return checks ? refusal_of_interface(switches.interface) : "";
  });
}

void add_insecure_switch(CommandLine& line, Switches& switches) {
  line.flag("--insecure", "Talk to other machines and users, without any check",
            switches.allow_plain);
}

void add_storage_switches(CommandLine& line, Switches& switches) {
  line.add({"data_dir", "--data-dir", "DIR", "Where the journal is kept", "SYNOD_DATA_DIR"},
           synod::text_setting(switches.data_dir));
  line.choice({"--sync", "",
               "always, group: sync each vote to disk before sending it. none: write no files, and "
               "forget everything at exit"},
              switches.sync, {"always", "group", "none"});
}

void add_testing_switches(CommandLine& line, Switches& switches,
                          const std::string& verbosity_help) {
  synod::FaultOptions& faults = switches.faults;
  line.heading("Watching and testing");
  add_verbosity(line, switches.verbosity, verbosity_help);
  line.text({"--stats", "FILE", "Write counters as JSON: each second, on SIGUSR1, and at the end"},
            switches.stats_file);
  line.add_check([&line, &file = switches.stats_file] {
    return line.only_checks() && !file.empty() ? refusal_of_stats_file(file) : "";
  });
  add_probability(line, {"--loss", "P", "Lose this share of the received messages", "SYNOD_LOSS"},
                  faults.loss);
  line.add({"--loss-types", "TYPE=P[:firstN],...", "Lose messages of type TYPE with probability P"},
           [&faults](const std::string& value) { return read_type_losses(value, faults); });
  line.add({"--delay", "MIN-MAX", "Delay each received message by so many milliseconds"},
           [&faults](const std::string& value) { return read_delay(value, faults); });
  add_probability(line, {"--duplicate", "P", "Duplicate each received message with probability P"},
                  faults.duplication);
  add_probability(line, {"--reorder", "P", "Reorder each received message with probability P"},
                  faults.reordering);
  faults.seed = std::random_device()();
  line.number(
      {"--loss-seed", "S", "The seed for these faults (default: random)", "SYNOD_LOSS_SEED"},
      faults.seed, 0, kAnyNumber);
  line.text({"--cut-file", "FILE", "Lose all messages from the node ids that this file lists now",
             "SYNOD_CUT_FILE"},
            switches.cut_file);
}

synod::StorageFactory storage_of(const Switches& switches, const std::string& name) {
  const std::string directory = name.empty() ? switches.data_dir : switches.data_dir + "/" + name;
  if (switches.is_durable()) return synod::journal(directory);
  if (switches.data_dir.empty() || !holds_journal(directory)) return synod::memory();
  return [directory](const synod::HostContext&) {
    return absl::FailedPreconditionError(
        directory + " holds a journal, which --sync none would ignore: leave out --sync none, or " +
        "use another --data-dir");
  };
}

void log_line(const std::string& text) {
  constexpr std::string_view kMark = "warning: ";
  const std::size_t mark = text.find(kMark);
  const bool follows_source = mark != text.npos && mark == text.find(": ") + 2;
  if (mark != 0 && !follows_source) return synod::write_log({.text = text});
  synod::write_log({.level = synod::LogLevel::kWarning,
                    .source = text.substr(0, mark == 0 ? 0 : mark - 2),
                    .text = text.substr(mark + kMark.size())});
}

void log_of_node(synod::NodeId node, synod::LogLevel level, std::string text) {
  synod::write_log({level, "node " + to_string(node), std::move(text), {{"node", node.value()}}});
}

}  // namespace examples
