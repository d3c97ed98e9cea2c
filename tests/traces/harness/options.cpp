#include "traces/harness/options.hpp"

#include <algorithm>
#include <sstream>

#include <synod/detail/check.hpp>
#include <synod/duration.hpp>

#include "traces/harness/stage.hpp"

namespace synod::traces {
namespace {

std::vector<std::string> split(const std::string& text, char separator) {
  std::vector<std::string> parts;
  std::istringstream stream(text);
  for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
  return parts;
}

Roles roles_of(const std::string& letters) {
  return {letters.find('p') != std::string::npos, letters.find('a') != std::string::npos,
          letters.find('l') != std::string::npos};
}

NodeId end_of_link(const std::string& text) {
  return text == "*" || text.empty() ? NodeId() : node_called(text.front());
}

void set_cluster(const std::vector<std::string>& words, const std::string& founders,
                 Cluster& cluster) {
  for (const char letter : founders) cluster.members.push_back(Member{.id = node_called(letter)});
  const std::vector<std::string> weights = split(value_of(words, "weights"), ',');
  for (std::size_t i = 0; i < weights.size() && i < cluster.members.size(); ++i) {
    cluster.members[i].weight = static_cast<std::uint32_t>(std::stoul(weights[i]));
  }
  set_roles(value_of(words, "roles"), cluster);
  const std::vector<std::string> quorums = split(value_of(words, "quorums"), '/');
  if (quorums.size() == 2) cluster.policy = {std::stoull(quorums[0]), std::stoull(quorums[1])};
}

}  // namespace

void set_roles(const std::string& text, Cluster& cluster) {
  const std::vector<std::string> roles = split(text, ',');
  for (std::size_t i = 0; i < roles.size() && i < cluster.members.size(); ++i) {
    cluster.members[i].roles = roles_of(roles[i]);
  }
}

Duration duration_of(std::string text) {
  if (text.starts_with('+')) text = text.substr(1);
  const bool is_bare = text.find_first_not_of("0123456789") == std::string::npos;
  const std::optional<Duration> duration = parse_duration(is_bare ? text + "ms" : text);
  SYNOD_CHECK(duration.has_value(), "a trace needs a time like 100ms, not `" + text + "`");
  return *duration;
}

std::vector<std::string> words_of(const std::string& line) {
  std::vector<std::string> words;
  std::istringstream stream(line);
  for (std::string word; stream >> word;) words.push_back(word);
  return words;
}

std::string value_of(const std::vector<std::string>& words, const std::string& key,
                     const std::string& otherwise) {
  for (const std::string& word : words) {
    if (word.starts_with(key + "=")) return word.substr(key.size() + 1);
  }
  return otherwise;
}

Casting casting_of(const std::vector<std::string>& words, std::string& letters) {
  for (std::size_t i = 1; i < words.size() && words[i].size() == 1; ++i) letters += words[i];
  Casting casting;
  set_cluster(words, value_of(words, "founders", letters), casting.cluster);
  casting.window = std::stoull(value_of(words, "window", "1"));
  casting.spelling = value_of(words, "spelling");
  casting.latency = duration_of(value_of(words, "latency", "0ms"));
  casting.founded = value_of(words, "genesis", "complete") == "complete";
  ReplicaOptions& options = casting.options;
  options.cluster = ClusterId::of("story");
  options.idle_interval = duration_of(value_of(words, "idle", "3600s"));
  options.retransmit_after = duration_of(value_of(words, "retransmit", "100ms"));
  options.campaign_timeout = duration_of(value_of(words, "campaign", "600ms"));
  options.quorum_timeout =
      duration_of(value_of(words, "quorum_timeout", value_of(words, "idle", "3600s")));
  options.origins_max = std::stoull(value_of(words, "origins", "4096"));
  options.limits.retained_entries_max = std::stoull(value_of(words, "retained", "65536"));
  options.limits.window_max = std::stoull(value_of(words, "window_max", "65536"));
  options.limits.accepted_ahead_max = std::stoull(value_of(words, "ahead_max", "131072"));
  options.limits.ahead_bytes_max = std::stoull(value_of(words, "ahead_bytes", "134217728"));
  options.limits.snapshot_chunk_bytes =
      static_cast<std::uint32_t>(std::stoul(value_of(words, "chunk", "262144")));
  options.limits.promise_page_entries_max =
      static_cast<std::uint32_t>(std::stoul(value_of(words, "page", "4096")));
  options.acceptances_to_learners = value_of(words, "acceptances") == "learners";
  for (const char peer : value_of(words, "peers")) options.peers.push_back(node_called(peer));
  options.found_alone = value_of(words, "found_alone") == "yes";
  casting.found_on_command = value_of(words, "on_command");
  options.found_by_quorum = value_of(words, "found_by") == "quorum";
  options.founding_delay = duration_of(value_of(words, "founding_delay", "0ms"));
  const std::string doubt = value_of(words, "doubt");
  casting.has_successors = !doubt.empty();
  casting.changes_incarnations = doubt != "at-starts-only";
  const std::string patience = value_of(words, "patience");
  if (!patience.empty()) options.doubt_patience = duration_of(patience);
  return casting;
}

bool selection_of(const std::vector<std::string>& words, Selection& selection) {
  if (words.size() < 2) return false;
  const std::size_t arrow = words[1].find("->");
  if (arrow == std::string::npos) return false;
  selection.from = end_of_link(words[1].substr(0, arrow));
  selection.to = end_of_link(words[1].substr(arrow + 2));
  if (words.size() > 2 && words[2] != "all" && words[2] != "first") selection.kind = words[2];
  return true;
}

}  // namespace synod::traces
