#include "member_settings.hpp"

#include <algorithm>
#include <utility>

#include <absl/strings/str_join.h>

#include <synod/text.hpp>

namespace synod::config_detail {
namespace {

// 0 unless `text` is a number that fits.
template <class Unsigned>
Unsigned positive_number(const std::string& text) {
  Unsigned number = 0;
  (void)number_setting(number).read(text);
  return number;
}

// The others dial it as it is written.
bool is_address(const std::string& text) {
  std::string address;
  return address_setting(address).read(text).empty() && address == text;
}

bool is_weight(const std::string& text) { return positive_number<std::uint32_t>(text) > 0; }

Roles roles_in(const std::string& text) {
  const std::vector<std::string> names = split_list(text, '+');
  const auto has = [&names](const char* name) { return std::ranges::contains(names, name); };
  return {.propose = has("propose"), .accept = has("accept"), .learn = has("learn")};
}

std::vector<std::string> names_of(Roles roles) {
  std::vector<std::string> names;
  if (roles.propose) names.emplace_back("propose");
  if (roles.accept) names.emplace_back("accept");
  if (roles.learn) names.emplace_back("learn");
  return names;
}

bool are_roles(const std::string& text) {
  return !text.empty() && names_of(roles_in(text)).size() == split_list(text, '+').size();
}

SettingValue id_setting(NodeId& id) {
  const auto read = [&id](const std::string& value) {
    id = NodeId(positive_number<std::uint64_t>(value));
    return id == NodeId() ? "a number above 0" : "";
  };
  return {SettingType::kNumber, read, [&id] { return id == NodeId() ? "" : to_string(id); }};
}

}  // namespace

MemberSettings::MemberSettings(Settings& settings, ServeOptions& options) : options_(options) {
  for (const Member& member : options.node.members) {
    members_[member.id] = member.address;
    if (member.roles != Roles()) roles_[member.id] = absl::StrJoin(names_of(member.roles), "+");
    if (member.weight != 1) weights_[member.id] = std::to_string(member.weight);
  }
  for (const Member& peer : options.node.peers) peers_[peer.id] = peer.address;
  add_members(settings);
  add_places(settings);
}

// A program may set its communicator until it reads the settings, so the choice waits until then.
SettingValue MemberSettings::addresses_setting(ByNode& target) const {
  SettingValue value = by_node_setting(target, is_address, "1=HOST:PORT,2=HOST:PORT,...");
  const auto is_any = [](const std::string& text) { return !text.empty(); };
  value.read = [this, for_tcp = value.read,
                for_own = by_node_setting(target, is_any, "1=ADDRESS,2=ADDRESS,...").read](
                   const std::string& list) {
    return options_.communicator == nullptr ? for_tcp(list) : for_own(list);
  };
  return value;
}

void MemberSettings::add_members(Settings& settings) {
  NodeOptions& node = options_.node;
  settings.add({"id", "--id", "N", "This node", "", true}, id_setting(node.id));
  const std::string name = node.cluster.empty() ? "" : " (default " + node.cluster + ")";
  settings.add({"name", "--name", "NAME", "The cluster's name" + name, "", node.cluster.empty()},
               text_setting(node.cluster));
  settings.add({"members", "--cluster", "1=HOST:PORT,...",
                "The members, and where they reach each other", "", members_.empty()},
               addresses_setting(members_));
  settings.add({"roles"}, by_node_setting(roles_, are_roles, "1=propose+accept+learn,2=learn,..."));
  settings.add({"weights"}, by_node_setting(weights_, is_weight, "1=WEIGHT,2=WEIGHT,..."));
  settings.add({"peers"}, addresses_setting(peers_));
  settings.add({"join", "--join", "", "Join the other members of --cluster"},
               switch_setting(joins_));
}

void MemberSettings::add_places(Settings& settings) {
  settings.add({"listen", "--listen", "HOST:PORT",
                "Listen here for the other nodes, if not at this node's address in --cluster"},
               address_setting(options_.listen));
  settings.add({"clients", "--clients", "HOST:PORT", "Where this node serves clients", "",
                options_.clients.empty()},
               address_setting(options_.clients));
  settings.add({"data_dir", "--data-dir,--data", "DIR", "Where the journal is kept",
                "SYNOD_DATA_DIR", options_.storage == nullptr && options_.directory.empty()},
               text_setting(options_.directory));
}

std::string MemberSettings::finish() {
  NodeOptions& node = options_.node;
  if (!members_.contains(node.id))
    return "--cluster must contain the node that --id names (`members` and `id` in a file)";
  if (joins_ && (node.found_alone || members_.size() == 1))
    return "--join needs the present members in --cluster, and excludes --found-alone";
  for (const auto& [key, values] : {std::pair("roles", &roles_), std::pair("weights", &weights_)}) {
    for (const auto& [id, value] : *values) {
      if (!members_.contains(id))
        return std::string(key) + " names node " + to_string(id) + ", which is not a member";
    }
  }
  options_.address = members_.at(node.id);
  node.members.clear();
  node.peers.clear();
  for (const auto& [id, address] : members_) {
    Member member{.id = id, .address = address};
    if (roles_.contains(id)) member.roles = roles_in(roles_.at(id));
    if (weights_.contains(id)) member.weight = positive_number<std::uint32_t>(weights_.at(id));
    if (!joins_ || id != node.id) (joins_ ? node.peers : node.members).push_back(member);
  }
  for (const auto& [id, address] : peers_) node.peers.push_back({.id = id, .address = address});
  return {};
}

}  // namespace synod::config_detail
