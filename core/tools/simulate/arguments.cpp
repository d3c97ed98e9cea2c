#include "tools/simulate/arguments.hpp"

#include <utility>

#include <absl/strings/str_join.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/duration.hpp>
#include <synod/text.hpp>

#include "base/mutants.hpp"
#include "tools/simulate/decorate.hpp"

namespace synod::simulation::tool {

const char* const kUsage =
    "usage: synod-simulate [--seed S] [--seeds N] [FLAG…]\n"
    "       synod-simulate --mutants\n"
    "Runs simulated clusters, each from one seed.\n"
    "\n"
    "What to run\n"
    "  --seed S            the seed, or the first of them (1)\n"
    "  --seeds N           number of seeds, from S on; they run in child processes (1)\n"
    "  --nodes N           number of nodes (3)\n"
    "  --cluster N[:P/A]   N nodes, with quorums of P promises and A acceptances (majorities)\n"
    "  --roles             most nodes only accept; adds two proposers and a learner; a quorum "
    "founds\n"
    "  --entries N         number of appends before the cluster is healed (500)\n"
    "  --concurrency N     rounds in progress at once (8)\n"
    "  --faults LIST       fault classes that may strike: a,b,c, all,no-a or none (all)\n"
    "                      all leaves out old-age and the classes that follow it in the list\n"
    "  --exactly           turn on all of these classes; otherwise each seed draws some\n"
    "  --no-buggify        no unlikely behaviour (SYNOD_BUGGIFY), and the usual limits\n"
    "  --decorations       give every node all decorations that are built\n"
    "  --on-disk           keep the state in a simulated database\n"
    "  --rest              idle nodes rest, and must do so once the faults have ended\n"
    "  --groups N          machines with N groups at first, shared disks and links (--entries 60)\n"
    "  --recover           with --groups: an operator recovers groups while faults strike\n"
    "  --outages           with --groups: machines stay dead, and the groups must become whole\n"
    "  --mutant NAME       remove this guard; needs a build with mutants, --mutants lists them\n"
    "  --strikes LIST      only these strikes happen: their numbers as 3,7, or none\n"
    "  --until TIME        end after this much virtual time: 2s, 1500ms, 90us\n"
    "What to print\n"
    "  --trace             every event, one a line\n"
    "  --digest            a digest of all messages, records, events and deadlines of each seed\n"
    "  --outputs           the same, and all that it covers, one output of a replica a line\n"
    "  --html FILE         draw the run as a space-time diagram, for a browser\n"
    "  --from TIME         begin the diagram at this time\n"
    "  --events N          draw at most the last N events (200000)\n"
    "  --minimize          make a failing run smaller, and print how to replay it\n"
    "  --quiet             print only the seeds that fail\n"
    "  --stop              stop at the first seed that fails\n"
    "  --probes            list the marks that no seed reached\n"
    "  --totals            print totals, and how often each fault class struck\n"
    "How to run it\n"
    "  --processes N       number of seeds that run at the same time (1)\n"
    "  --limit SECONDS     a longer run fails; 0: no limit (0, with --minimize 60)\n"
    "\n"
    "Exit status: 0 no failure, 1 a seed failed, 2 wrong usage, 130 interrupted.\n";

namespace {

constexpr std::uint64_t kEntriesOfGroups = 60;

// Also of the classes that "all" leaves out.
std::string names_of_all_faults() {
  Faults faults;
  for (std::size_t i = 0; i < kFaultCount; ++i) faults.set(static_cast<Fault>(i));
  return faults.text();
}

bool parse_time(std::string_view text, Duration& time) {
  // Far from the end of a Timestamp's range, so that adding a time-out does not overflow.
  constexpr std::chrono::seconds kTimeMax(1'000'000'000'000);
  const std::optional<Duration> read = parse_duration(text);
  if (!read.has_value() || *read > kTimeMax) return false;
  time = *read;
  return true;
}

bool parse_cluster(std::string_view text, SimulationOptions& options) {
  const std::size_t colon = text.find(':');
  std::uint64_t nodes = 0;
  if (!parse_whole(text.substr(0, colon), nodes) || nodes < 1 || nodes > 60) return false;
  QuorumPolicy policy;
  if (colon != std::string_view::npos) {
    const std::string_view quorums = text.substr(colon + 1);
    const std::size_t slash = quorums.find('/');
    if (slash == std::string_view::npos) return false;
    if (!parse_whole(quorums.substr(0, slash), policy.phase1)) return false;
    if (!parse_whole(quorums.substr(slash + 1), policy.phase2)) return false;
    // The quorums of the two phases must intersect.
    if (policy.phase1 + policy.phase2 <= nodes) return false;
    if (policy.phase1 > nodes || policy.phase2 > nodes) return false;
  }
  options.nodes = nodes;
  options.policy = policy;
  return true;
}

bool parse_strikes(std::string_view text, SimulationOptions& options) {
  std::vector<std::uint64_t> strikes;
  std::vector<std::string> items = split_list(text == "none" ? "" : text);
  if (!items.empty() && items.back().empty()) items.pop_back();  // After a last comma.
  for (const std::string& item : items) {
    if (!parse_whole(item, strikes.emplace_back())) return false;
  }
  options.strikes = std::move(strikes);
  return true;
}

tools::Flag number_flag(const char* name, std::uint64_t& number, std::uint64_t least) {
  return {name, least == 0 ? "a number" : "a number from 1 on",
          [&number, least](std::string_view text) {
            return parse_whole(text, number) && number >= least;
          }};
}

std::vector<tools::Flag> flags_with_values(Arguments& arguments) {
  RunOptions& options = arguments.options;
  const auto cluster = [&](std::string_view text) { return parse_cluster(text, options); };
  const auto nodes = [&](std::string_view text) {
    return !text.contains(':') && parse_cluster(text, options);
  };
  return {
      number_flag("--seed", options.seed, 0),
      number_flag("--seeds", arguments.seeds, 1),
      {"--entries", "a number",
       [&](std::string_view text) {
         arguments.has_entries = true;
         return parse_whole(text, options.entries);
       }},
      {"--groups", "a number from 1 to 10000",
       [&](std::string_view text) {
         return parse_whole(text, options.groups) && options.groups >= 1 &&
                options.groups <= 10'000;
       }},
      number_flag("--concurrency", options.concurrency, 1),
      number_flag("--processes", arguments.processes, 1),
      number_flag("--limit", arguments.limit, 0),
      number_flag("--events", arguments.events, 1),
      {"--cluster", "1 to 60 nodes, and quorums that meet: 5 or 5:4/2", cluster},
      {"--nodes", "a number from 1 to 60", nodes},
      {"--faults",
       "fault classes separated by commas, all or none (the classes: " + names_of_all_faults() +
           ")",
       [&](std::string_view text) {
         return options.faults.parse(absl::StrJoin(split_list(text), ","));
       }},
      {"--strikes", "numbers separated by commas, or none",
       [&](std::string_view text) { return parse_strikes(text, options); }},
      {"--mutant", "a mutant that this build has (--mutants lists them)", choose_mutant},
      {"--until", "a time like 2s, 1500ms or 90us",
       [&](std::string_view text) { return parse_time(text, options.until); }},
      {"--from", "a time like 2s, 1500ms or 90us",
       [&](std::string_view text) {
         Duration from{};
         if (!parse_time(text, from)) return false;
         arguments.from = Timestamp().after(from);
         return true;
       }},
      {"--html", "the name of a file",
       [&](std::string_view text) {
         arguments.html = text;
         return !text.empty();
       }},
  };
}

std::vector<tools::Flag> flags_of(Arguments& arguments, bool& no_buggify, bool& is_decorated) {
  using tools::switch_flag;
  std::vector<tools::Flag> flags = flags_with_values(arguments);
  flags.insert(
      flags.end(),
      {switch_flag("--exactly", arguments.options.exactly),
       switch_flag("--recover", arguments.options.recovers),
       switch_flag("--outages", arguments.options.has_outages),
       switch_flag("--roles", arguments.options.replica.found_by_quorum),
       switch_flag("--rest", arguments.options.replica.rests),
       switch_flag("--on-disk", arguments.options.on_disk), switch_flag("--no-buggify", no_buggify),
       switch_flag("--decorations", is_decorated), switch_flag("--trace", arguments.trace),
       switch_flag("--digest", arguments.options.takes_digest),
       switch_flag("--outputs", arguments.outputs), switch_flag("--quiet", arguments.quiet),
       switch_flag("--stop", arguments.stop), switch_flag("--probes", arguments.probes),
       switch_flag("--totals", arguments.totals), switch_flag("--mutants", arguments.mutants),
       switch_flag("--minimize", arguments.minimize), switch_flag("--help", arguments.help)});
  return flags;
}

std::optional<std::string> refusal_of_groups(const Arguments& arguments) {
  if (!plays_groups()) return "--groups needs a build with SYNOD_GROUPS and membership";
  const RunOptions& options = arguments.options;
  if (options.nodes < 2) return "--groups needs at least 2 nodes";
  const std::pair<bool, const char*> flags[] = {
      {arguments.minimize, "--minimize"},
      {!arguments.html.empty(), "--html"},
      {options.replica.found_by_quorum, "--roles"},
      {options.decorations != nullptr, "--decorations"},
      {options.policy != QuorumPolicy(), "--cluster with quorums"},
      {options.until != Duration::max(), "--until"}};
  for (const auto& [is_given, flag] : flags) {
    if (is_given) return std::string(flag) + " is for one cluster: leave --groups out";
  }
  return std::nullopt;
}

std::optional<std::string> contradiction(const Arguments& arguments) {
  if (arguments.seeds > 1) {
    const char* const alone = arguments.minimize        ? "--minimize"
                              : !arguments.html.empty() ? "--html"
                              : arguments.trace         ? "--trace"
                              : arguments.outputs       ? "--outputs"
                                                        : nullptr;
    if (alone != nullptr) return std::string(alone) + " is for one seed: leave --seeds out";
  }
  if (arguments.minimize && arguments.trace) return "--minimize plays many runs: leave --trace out";
  if (arguments.from != Timestamp() && arguments.html.empty()) return "--from is for --html";
  if (arguments.options.recovers && arguments.options.groups == 0)
    return "--recover is for --groups";
  if (arguments.options.has_outages && arguments.options.groups == 0)
    return "--outages is for --groups";
  return arguments.options.groups > 0 ? refusal_of_groups(arguments) : std::nullopt;
}

}  // namespace

std::optional<std::string> parse(const tools::Words& words, Arguments& arguments) {
  bool no_buggify = false;
  bool is_decorated = false;
  const tools::CommandLine line =
      tools::parse_flags(words, {.flags = flags_of(arguments, no_buggify, is_decorated)});
  if (!line.mistake.empty()) return line.mistake;
  if (!line.operands.empty()) return "unknown flag " + line.operands.front();
  if (arguments.outputs) arguments.options.takes_digest = true;
  if (no_buggify) arguments.options.buggify = false;
  if (arguments.options.groups > 0 && !arguments.has_entries) {
    arguments.options.entries = kEntriesOfGroups;
  }
  if (is_decorated) {
    arguments.options.decorations = decorate;
    arguments.options.components = make_components;
  }
  return contradiction(arguments);
}

}  // namespace synod::simulation::tool
