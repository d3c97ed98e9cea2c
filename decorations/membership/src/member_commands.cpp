// The commands with which an operator lists and changes the members.
#include <algorithm>
#include <optional>

#include <absl/strings/numbers.h>

#include <synod/decorations/membership.hpp>
#include <synod/text.hpp>

#include "readiness.hpp"
#include "roster.hpp"

namespace synod {
namespace {

// A person waits for the answer. A change that takes longer goes on by itself.
constexpr Duration kCommandWait = std::chrono::seconds(2);

// The words after "member", one after the other. Each function is false if its word does not fit.
class MemberWords {
 public:
  explicit MemberWords(std::span<const std::string> words) : rest_(words) {}

  [[nodiscard]] bool empty() const { return rest_.empty(); }
  std::string next() {
    if (rest_.empty()) return {};
    return std::exchange(rest_, rest_.subspan(1)).front();
  }
  bool id(NodeId& node) { return to_id(next(), node); }
  // "4=value"
  bool pair(NodeId& node, std::string& value) {
    const std::string word = next();
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos) return false;
    value = word.substr(equals + 1);
    return to_id(word.substr(0, equals), node) && !value.empty();
  }

 private:
  static bool to_id(const std::string& word, NodeId& node) {
    std::uint64_t number = 0;
    const bool is_number = absl::SimpleAtoi(word, &number);
    node = NodeId(number);
    return is_number;
  }

  std::span<const std::string> rest_;
};

// "majority" or "4/2".
std::optional<QuorumPolicy> parse_quorums(const std::string& word) {
  QuorumPolicy policy;
  const std::size_t slash = word.find('/');
  const bool is_read =
      word == "majority" ||
      (slash != std::string::npos && absl::SimpleAtoi(word.substr(0, slash), &policy.phase1) &&
       absl::SimpleAtoi(word.substr(slash + 1), &policy.phase2));
  return is_read ? std::optional(policy) : std::nullopt;
}

bool parse_step(MemberWords& words, MemberChange& change) {
  const std::string verb = words.next();
  NodeId node;
  NodeId old;
  std::string value;
  std::uint32_t weight = 0;
  if (verb == "add" && words.pair(node, value)) {
    change.add(node, value);
  } else if (verb == "learner" && words.pair(node, value)) {
    change.add_learner(node, value);
  } else if (verb == "replace" && words.id(old) && words.pair(node, value)) {
    change.replace(old, node, value);
  } else if (verb == "promote" && words.id(node)) {
    change.promote(node);
  } else if (verb == "remove" && words.id(node)) {
    change.remove(node);
  } else if (verb == "address" && words.pair(node, value)) {
    change.set_address(node, value);
  } else if (verb == "weight" && words.pair(node, value) && absl::SimpleAtoi(value, &weight)) {
    change.set_weight(node, weight);
  } else if (const auto policy = verb == "quorums" ? parse_quorums(words.next()) : std::nullopt) {
    change.set_quorums(*policy);
  } else {
    return false;
  }
  return true;
}

std::optional<MemberChange> parse_change(std::span<const std::string> all) {
  MemberChange change;
  if (!all.empty() && all.back() == "force") {
    change.force();
    all = all.first(all.size() - 1);
  }
  MemberWords words(all);
  do {
    if (!parse_step(words, change)) return std::nullopt;
  } while (!words.empty());
  return std::move(change.within(kCommandWait));
}

std::string role_of(const Member& member, const Roster& roster, const Cluster& present) {
  const bool votes = membership::is_voter(present, member.id);
  if (roster.cluster.find(member.id) == nullptr) return "leaving";
  if (member.roles.accept) return votes ? "voter" : "joining";
  const auto planned = std::ranges::find(roster.promotions, member.id, &Promotion::node);
  if (planned == roster.promotions.end()) return "learner";
  return planned->replaces == NodeId() ? "joining" : "replacing-" + to_string(planned->replaces);
}

std::string health_of(NodeId node, const ReplicaView& view, std::span<const PeerStatus> peers,
                      const membership::Readiness& readiness) {
  if (node == view.id) return "self";
  const auto peer = std::ranges::find(peers, node, &PeerStatus::id);
  if (peer == peers.end()) return "unknown";
  if (peer->link != PeerLink::kUp) return "down";
  if (!peer->has_caught_up || readiness.lacks_state(node)) return "behind";
  return peer->votes ? "up" : "passive";
}

// From this node's own state, so it works without a quorum.
absl::StatusOr<std::string> list_members(const DecorationContext* context,
                                         const membership::Readiness* readiness) {
  if (context == nullptr) return absl::UnavailableError("the node is not running");
  const ReplicaView view = context->replica();
  if (view.cluster == nullptr || view.standing == Standing::kNoState) {
    return absl::UnavailableError(
        "the node has no state yet: ask another node, or see why in `synod status`");
  }
  const Roster roster = membership::roster_of(*context);
  const std::vector<PeerStatus> peers = context->peers();
  std::map<NodeId, Member> members;
  for (const Member& member : view.cluster->members) members[member.id] = member;
  for (const Member& member : roster.cluster.members) members[member.id] = member;
  std::string line;
  for (const auto& [id, member] : members) {
    line += (line.empty() ? "" : " ") + to_string(id) + "=" + escape_text(member.address, " \",") +
            "," + role_of(member, roster, *view.cluster) + "," +
            health_of(id, view, peers, *readiness);
    if (id == view.leader.id()) line += ",leader";
    if (member.weight != 1) line += ",weight-" + std::to_string(member.weight);
  }
  if (const QuorumPolicy& policy = roster.cluster.policy; policy != QuorumPolicy()) {
    line += " quorums=" + std::to_string(policy.phase1) + "/" + std::to_string(policy.phase2);
  }
  const std::string pending = readiness->why_pending(roster, roster.promotions);
  return pending.empty() ? line : line + " pending: " + pending;
}

}  // namespace

std::vector<std::string_view> MemberControl::commands() const {
  return {"members",
          "member add N=ADDRESS",
          "member remove N [force]",
          "member replace OLD N=ADDRESS",
          "member learner N=ADDRESS",
          "member promote N [force]",
          "member address N=ADDRESS",
          "member weight N=WEIGHT [force]",
          "member quorums majority|PHASE1/PHASE2 [force]"};
}

void MemberControl::on_command(Command command) {
  if (command.words == std::vector<std::string>{"members"}) {
    return command.done(list_members(context_, readiness_.get()));
  }
  std::optional<MemberChange> wanted = parse_change(std::span(command.words).subspan(1));
  if (command.words.front() != "member" || !wanted.has_value()) {
    return command.done(absl::InvalidArgumentError("wrong arguments"));
  }
  command.words = std::vector<std::string>();  // Frees them before the roster grows.
  if (!wanted->is_forced()) wanted->only_if(guard_);
  change(*std::move(wanted), [this, done = std::move(command.done)](absl::Status status) mutable {
    if (!status.ok() && !change_goes_on(status)) return done(std::move(status));
    done(list_members(context_, readiness_.get()).value_or("recorded"));
  });
}

}  // namespace synod
