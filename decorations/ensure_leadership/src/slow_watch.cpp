#include "slow_watch.hpp"

#include <algorithm>
#include <vector>

namespace synod::lead_choice {
namespace {

std::string warning_about(NodeId node, const Slowness& slowness) {
  const std::string delay = in_milliseconds(slowness.delay);
  return "node " + to_string(node) + " is slow: " +
         (slowness.cause == Cause::kDisk
              ? "its writes take " + delay + ". Check its disk and its load"
              : "its answers take " + delay +
                    " longer than usual. Check its links and its processor");
}

bool has_measured_link(const Survey& survey, NodeId node) {
  return std::ranges::any_of(survey.links, [node](const auto& each) {
    return each.first.first == node || each.first.second == node;
  });
}

}  // namespace

std::string in_milliseconds(Duration time) {
  return std::to_string(std::chrono::ceil<std::chrono::milliseconds>(time).count()) + " ms";
}

bool SlowWatch::names_any() const {
  return std::ranges::any_of(members_, [](const auto& each) { return each.second.is_named; });
}

void SlowWatch::look(DecorationContext& context, const Survey& survey) {
  std::erase_if(members_, [&](const auto& each) { return survey.find(each.first) == nullptr; });
  for (const Profile& member : survey.members) {
    // Without measurements, as after an idle time, the last verdict stands.
    if (!has_measured_link(survey, member.id)) continue;
    const std::optional<Slowness> slowness = slowness_of(survey, member);
    Watched& watched = members_[member.id];
    watched.suspicion.look(slowness.has_value(), context.now());
    if (!watched.is_named && slowness.has_value() && watched.suspicion.is_confirmed()) {
      watched.is_named = true;
      context.warn(warning_about(member.id, *slowness));
    } else if (watched.is_named && watched.suspicion.is_forgotten()) {
      watched.is_named = false;
      context.warn("a slow member is fast again: node " + to_string(member.id));
    }
  }
  std::vector<NodeId> named;
  for (const auto& [node, watched] : members_) {
    if (watched.is_named) named.push_back(node);
  }
  context.show_slow_members(named);
}

}  // namespace synod::lead_choice
