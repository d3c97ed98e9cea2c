#include "tools/simulate/tool.hpp"

#include <string>

#include <synod/simulation/diagram.hpp>
#include <synod/simulation/minimize.hpp>

#include "base/mutants.hpp"
#include "tools/simulate/arguments.hpp"
#include "tools/simulate/child.hpp"
#include "tools/simulate/fleet.hpp"
#include "tools/simulate/simulate.hpp"

namespace synod::simulation::tool {
namespace {

constexpr std::uint64_t kLimitOfMinimize = 60;

Diagram diagram_of(const Arguments& arguments) {
  DiagramOptions options = diagram_of_seed(arguments.options.seed, arguments.options.nodes,
                                           replay_line(arguments.options));
  options.from = arguments.from;
  options.moments_max = arguments.events;
  return Diagram(std::move(options));
}

bool save(const Diagram& diagram, const std::string& path, tools::Output& output) {
  const bool saved = diagram.save(path);
  output.remark(saved ? "wrote the diagram to %s\n" : "synod-simulate: %s cannot be written\n",
                path.c_str());
  return saved;
}

// Plays in this process, so that a debugger sees the run. The diagram also shows a failed check.
int play_one(Arguments arguments, tools::Output& output) {
  Diagram diagram = diagram_of(arguments);
  const bool draws = !arguments.html.empty();
  Timestamp now;
  if (draws) {
    arguments.options.timeline = [&](const Moment& moment) {
      now = moment.at;
      diagram.add(moment);
    };
  }
  if (arguments.trace)
    arguments.options.trace = [&](std::string_view line) { output.print_line(line); };
  if (arguments.outputs)
    arguments.options.print_output = [&](std::string_view line) { output.print_line(line); };
  const CheckFailureReporter reporter(arguments.options, [&](std::string_view failure) {
    if (!draws) return;
    diagram.add(
        {.happening = Happening::kViolation, .text = "CHECK: " + std::string(failure), .at = now});
    (void)save(diagram, arguments.html, output);
  });
  const RunReport report = play(arguments.options);
  if (!report.ok() || !arguments.quiet) print_run(report, output);
  Totals totals;
  totals.add(report);
  if (arguments.probes) {
    output.print("1 seeds %s; reached %s\n", report.ok() ? "ok" : "FAILED",
                 totals.reached.text().c_str());
  }
  print_sums(arguments, totals, output);
  if (draws && !save(diagram, arguments.html, output)) return 2;
  return report.ok() ? 0 : 1;
}

int play_minimized(Arguments arguments, tools::Output& output) {
  const std::uint64_t limit = arguments.limit != 0 ? arguments.limit : kLimitOfMinimize;
  const auto say = [&](std::string_view line) {
    output.remark("%.*s\n", static_cast<int>(line.size()), line.data());
  };
  const std::optional<Minimized> minimized = minimize(
      arguments.options,
      [&](const SimulationOptions& options) { return play_in_child({options}, limit, output); },
      say);
  if (!minimized) {
    output.print("seed %llu does not fail: there is nothing to make smaller\n",
                 static_cast<unsigned long long>(arguments.options.seed));
    return 0;
  }
  print_run({minimized->after}, output);
  output.print_line(minimized->text());
  if (arguments.html.empty()) return 1;
  output.flush();
  arguments.options = {minimized->options};
  return play_one(std::move(arguments), output);
}

// Prints one mutant per line: name, hazard, effect and flags, separated by tabs.
int list_mutants(tools::Output& output) {
  if (!has_mutants()) output.remark("this build has no mutants: they need SYNOD_MUTANTS\n");
  for (const Mutant& mutant : kMutants) {
    std::string line;
    for (const std::string_view part :
         {mutant.name, mutant.guards, mutant.breaks, mutant.options}) {
      line.append(line.empty() ? "" : "\t").append(part);
    }
    output.print_line(line);
  }
  return 0;
}

int run_words(const tools::Words& words, const SimulationOptions& defaults, tools::Output& output) {
  Arguments arguments;
  arguments.options = {defaults};
  if (const std::optional<std::string> wrong = parse(words, arguments)) {
    output.remark("synod-simulate: %s\n(see synod-simulate --help)\n", wrong->c_str());
    return 2;
  }
  if (arguments.help) {
    output.print("%s", kUsage);
    return 0;
  }
  if (arguments.mutants) return list_mutants(output);
  if (arguments.seeds > 1) return play_fleet(arguments, output);
  return arguments.minimize ? play_minimized(std::move(arguments), output)
                            : play_one(std::move(arguments), output);
}

}  // namespace

int run(int count, const char* const* words, const SimulationOptions& defaults) {
  tools::StandardOutput output;
  return run_words(tools::arguments_of(count, words), defaults, output);
}

}  // namespace synod::simulation::tool

int synod::tools::run_simulate(const Words& words, Output& output) {
  return simulation::tool::run_words(words, {}, output);
}
