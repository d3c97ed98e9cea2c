#include "tools/replay/replay.hpp"

#include <filesystem>
#include <fstream>
#include <set>

#include <absl/strings/numbers.h>
#include <absl/time/time.h>

#include <synod/simulation/diagram.hpp>

#include "simulation/timeline/recorded_cluster.hpp"

namespace synod::simulation {
namespace {

constexpr const char* kUsage =
    "Usage: synod replay RECORDING... [--trace] [--diagram FILE] [--last SECONDS]";

struct Request {
  std::vector<std::string> paths;
  bool traces = false;
  std::string diagram;
  double last_seconds = 5;
};

struct Replayed {
  Bytes file;
  protocol::ReplayResult result;
};

// Returns the mistake, or an empty text.
std::string parse(const tools::Words& words, Request& request) {
  const auto read_last = [&last = request.last_seconds](std::string_view text) {
    return absl::SimpleAtod(std::string(text), &last) && last > 0 && last < 1e9;
  };
  const tools::CommandLine line = tools::parse_flags(
      words, {.flags = {tools::switch_flag("--trace", request.traces),
                        tools::text_flag("--diagram", "the name of a file", request.diagram),
                        {"--last", "a number of seconds above 0 and below 1e9", read_last}}});
  request.paths = line.operands;
  return line.mistake.empty() && request.paths.empty() ? "a recording is missing" : line.mistake;
}

std::string date_of(Timestamp time) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%E3SZ", absl::FromUnixMicros(time.microseconds()),
                          absl::UTCTimeZone());
}

Replayed replay_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return {{}, {.refusal = error.message()}};
  Replayed replayed{Bytes(size), {}};
  if (!std::ifstream(path).read(reinterpret_cast<char*>(replayed.file.data()), size)) {
    return {{}, {.refusal = "cannot read it: run this command as the node's user"}};
  }
  protocol::ReplayObserver none;
  replayed.result = protocol::replay(replayed.file, none);
  return replayed;
}

// Why `next` does not fit into one timeline with `others`; empty if it does.
std::string misfit(const ReplicaStatus& next, const std::vector<Replayed>& others) {
  for (const Replayed& each : others) {
    const ReplicaStatus& other = each.result.last;
    if (other.id == next.id)
      return "it is the second recording of node " + to_string(next.id) +
             ": name one for each node";
    const bool both_know = other.cluster_id != ClusterId() && next.cluster_id != ClusterId();
    if (both_know && other.cluster_id != next.cluster_id)
      return "it belongs to another cluster than the recording before it";
  }
  return {};
}

// False if the diagram cannot be written.
bool show(const Request& request, const std::vector<Replayed>& all, tools::Output& output) {
  Timestamp from = Timestamp::max();
  Timestamp to;
  for (const Replayed& each : all) {
    from = std::min(from, each.result.from);
    to = std::max(to, each.result.to);
  }
  from = std::max(from, to.after(-Duration(static_cast<std::int64_t>(request.last_seconds * 1e6))));
  RecordedCluster cluster(from);
  for (const Replayed& each : all) (void)protocol::replay(each.file, cluster);
  const std::vector<Moment> moments = cluster.finish();
  const std::string origin = "time 0 is " + date_of(from);
  if (request.traces) output.print_line(origin);
  std::set<NodeId> nodes;
  for (const Moment& moment : moments) {
    nodes.insert({moment.node, moment.peer});
    if (request.traces && moment.at >= Timestamp()) output.print_line(line_of(moment));
  }
  if (request.diagram.empty()) return true;
  nodes.erase(NodeId());
  const auto name = [&all](NodeId node) {
    const bool is_recorded =
        std::ranges::any_of(all, [&](auto& each) { return each.result.last.id == node; });
    return to_string(node) + (is_recorded ? "" : " (no recording)");
  };
  Diagram diagram({.title = "cluster " + to_string(all.front().result.last.cluster_id),
                   .subtitle = origin,
                   .nodes = {nodes.begin(), nodes.end()},
                   .name = name});
  for (const Moment& moment : moments) diagram.add(moment);
  return diagram.save(request.diagram);
}

int complain(tools::Output& output, const std::string& text, int status = 1) {
  output.remark("synod: %s\n", text.c_str());
  return status;
}

void print_result(const protocol::ReplayResult& result, tools::Output& output) {
  const ReplicaStatus& last = result.last;
  const std::string digest = std::to_string(last.log_digest);
  const char* const verdict = result.is_same ? "same" : "different";
  output.print_line("node=" + to_string(last.id) + " from=" + date_of(result.from) +
                    " to=" + date_of(result.to) + " turns=" + std::to_string(result.turns) +
                    " round=" + to_string(last.applied) + " log_digest=" + digest +
                    " output=" + verdict);
  if (!result.violation.empty()) output.print_line("  stopped: " + result.violation);
  output.add("replays", {{"node", last.id.value()},
                         {"from", date_of(result.from)},
                         {"to", date_of(result.to)},
                         {"turns", result.turns},
                         {"round", last.applied.value()},
                         {"log_digest", digest},
                         {"output", verdict}});
}

int run(const Request& request, tools::Output& output) {
  const bool shows = request.traces || !request.diagram.empty();
  if (request.diagram.ends_with(".recording"))
    return complain(output, "--diagram needs the name of a page to write, such as cluster.html", 2);
  std::vector<Replayed> all;
  for (const std::string& path : request.paths) {
    Replayed next = replay_file(path);
    if (next.result.refusal.empty() && shows) next.result.refusal = misfit(next.result.last, all);
    if (!next.result.refusal.empty()) return complain(output, path + ": " + next.result.refusal);
    all.push_back(std::move(next));
  }
  if (shows && !show(request, all, output))
    return complain(output, "cannot write " + request.diagram);
  bool is_same = true;
  for (const auto& [file, result] : all) {
    print_result(result, output);
    is_same = is_same && result.is_same;
  }
  return is_same ? 0
                 : complain(output,
                            "a replay ended at a turn with different output. If the node runs this "
                            "release, report this as a bug");
}

}  // namespace
}  // namespace synod::simulation

int synod::tools::run_replay(const Words& words, Output& output) {
  using namespace synod::simulation;
  if (asks_for_help(words)) {
    output.print_line(kUsage);
    return 0;
  }
  Request request;
  const std::string mistake = parse(words, request);
  return mistake.empty() ? run(request, output) : complain(output, mistake + '\n' + kUsage, 2);
}
