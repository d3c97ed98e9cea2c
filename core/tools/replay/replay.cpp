// synod-replay: runs the protocol on the recordings of real nodes (docs/how-to/replay.md).
#include <getopt.h>

#include <filesystem>
#include <fstream>
#include <iostream>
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

std::optional<Request> parse(int count, char** arguments) {
  constexpr option kOptions[] = {{"trace", no_argument, nullptr, 't'},
                                 {"diagram", required_argument, nullptr, 'd'},
                                 {"last", required_argument, nullptr, 'l'},
                                 {}};
  Request request;
  for (int kind = 0; (kind = getopt_long(count, arguments, "", kOptions, nullptr)) != -1;) {
    if (kind == 't') request.traces = true;
    if (kind == 'd') request.diagram = optarg;
    if (kind == '?' || (kind == 'l' && !absl::SimpleAtod(optarg, &request.last_seconds)))
      return std::nullopt;
  }
  request.paths.assign(arguments + optind, arguments + count);
  const bool is_sound =
      !request.paths.empty() && request.last_seconds > 0 && request.last_seconds < 1e9;
  return is_sound ? std::optional(request) : std::nullopt;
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
bool show(const Request& request, const std::vector<Replayed>& all) {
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
  if (request.traces) std::cout << origin << '\n';
  std::set<NodeId> nodes;
  for (const Moment& moment : moments) {
    nodes.insert({moment.node, moment.peer});
    if (request.traces && moment.at >= Timestamp()) std::cout << line_of(moment) << '\n';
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

int complain(const std::string& text, int status = 1) {
  std::cerr << "synod: " << text << '\n';
  return status;
}

int run(const Request& request) {
  const bool shows = request.traces || !request.diagram.empty();
  if (request.diagram.ends_with(".recording"))
    return complain("--diagram needs the name of a page to write, such as cluster.html", 2);
  std::vector<Replayed> all;
  for (const std::string& path : request.paths) {
    Replayed next = replay_file(path);
    if (next.result.refusal.empty() && shows) next.result.refusal = misfit(next.result.last, all);
    if (!next.result.refusal.empty()) return complain(path + ": " + next.result.refusal);
    all.push_back(std::move(next));
  }
  if (shows && !show(request, all)) return complain("cannot write " + request.diagram);
  bool is_same = true;
  for (const auto& [file, result] : all) {
    std::cout << "node=" << to_string(result.last.id) << " from=" << date_of(result.from)
              << " to=" << date_of(result.to) << " turns=" << result.turns
              << " round=" << to_string(result.last.applied)
              << " log_digest=" << result.last.log_digest
              << " output=" << (result.is_same ? "same" : "different") << '\n';
    if (!result.violation.empty()) std::cout << "  stopped: " << result.violation << '\n';
    is_same = is_same && result.is_same;
  }
  return is_same ? 0
                 : complain(
                       "a replay ended at a turn with different output. If the node runs this "
                       "release, report this as a bug");
}

}  // namespace
}  // namespace synod::simulation

int main(int count, char** arguments) {
  using namespace synod::simulation;
  const std::optional<Request> request = parse(count, arguments);
  return request.has_value() ? run(*request) : complain(kUsage, 2);
}
