// `synod groups`: turns a host's answers into tables, waits for moves and drains, and upgrades.
#include <algorithm>
#include <filesystem>
#include <iostream>

#include <absl/strings/ascii.h>
#include <absl/strings/str_format.h>
#include <absl/strings/str_join.h>

#include <synod/text.hpp>

#include "tools/command/command.hpp"

namespace synod::command {
namespace {

// The host answers after this long at the latest. A repeat costs it work, so the waits grow.
constexpr std::chrono::seconds kFirstWait(2);
constexpr std::chrono::seconds kLongestWait(16);
constexpr std::size_t kUpgradesPerLine = 1000;

// A pair such as machine3=heard,copies:5 is an item of a list.
struct ItemKind {
  const char* prefix;
  const char* list;
  const char* first_key;
};
constexpr ItemKind kItemKinds[] = {
    {"machine", "machines", "state"}, {"move", "moves", "state"}, {"group", "list", "condition"}};

// Items join those that `fields` has.
void read_pairs(const std::string& text, Json& fields) {
  for (const std::string& word : words_of(text)) {
    const std::string key = word.substr(0, word.find('='));
    const std::string value = word.substr(std::min(key.size() + 1, word.size()));
    const std::size_t digit = key.find_first_of("0123456789");
    const auto* const kind = std::ranges::find(kItemKinds, key.substr(0, digit), &ItemKind::prefix);
    if (digit == key.npos || kind == std::end(kItemKinds)) {
      fields[key] = value_of(key, value);
    } else {
      fields[kind->list].push_back(node_of(key.substr(digit), value, {kind->first_key}));
    }
  }
}

std::string cell_of(const Json& item, const std::string& key) {
  const Json value = item.value(key, Json());
  if (value.is_null()) return key == "failure" ? "" : "-";
  std::string text = value.is_string() ? printable_text(value.get<std::string>()) : value.dump();
  if (value.is_array()) text = text.substr(1, text.size() - 2);
  for (const char* const flag : {"dead", "draining", "removed"}) {
    if (key == "state" && item.contains(flag)) text.append(",").append(flag);
  }
  return text;
}

// The first column has the ids, under `title`.
std::string table_of(const Json& items, const std::string& title, const Words& keys) {
  std::vector<Words> rows = {{title}};
  for (const std::string& key : keys) rows[0].push_back(absl::AsciiStrToUpper(key));
  for (const Json& item : items) {
    Words& row = rows.emplace_back(Words{cell_of(item, "id")});
    for (const std::string& key : keys) row.push_back(cell_of(item, key));
  }
  std::vector<std::size_t> widths(rows[0].size());
  for (const Words& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  Words lines;
  for (const Words& row : rows) {
    std::string& line = lines.emplace_back();
    for (std::size_t i = 0; i < row.size(); ++i) {
      line.append(row[i]).append(widths[i] + 2 - row[i].size(), ' ');
    }
    absl::StripTrailingAsciiWhitespace(&line);
  }
  return absl::StrJoin(lines, "\n");
}

std::string table_of_groups(const Json& groups) {
  Words keys = {"condition", "kind", "members", "leader", "round", "lag", "bytes"};
  const auto has_failed = [](const Json& group) { return group.contains("failure"); };
  if (std::any_of(groups.begin(), groups.end(), has_failed)) keys.emplace_back("failure");
  return table_of(groups, "GROUP", keys);
}

std::string table_of_machines(const Json& machines) {
  Words keys = {"state", "copies", "leads"};
  for (const char* const key : {"zone", "rack"}) {
    const auto has_it = [key](const Json& machine) { return machine.contains(key); };
    if (std::any_of(machines.begin(), machines.end(), has_it)) keys.emplace_back(key);
  }
  return table_of(machines, "MACHINE", keys);
}

std::string conditions_text(const Json& fields) {
  Words parts;
  for (const auto& field : fields.items()) {
    const std::string& key = field.key();
    if (!key.starts_with("groups_") || key == "groups_here" || key == "groups_leading") continue;
    if (!field.value().is_number() || field.value() == 0) continue;
    parts.push_back(field.value().dump() + ' ' + key.substr(key.find('_') + 1));
    std::ranges::replace(parts.back(), '_', '-');
  }
  return parts.empty() ? "none" : absl::StrJoin(parts, ", ");
}

std::string overview_text(Json fields) {
  const auto field = [&fields](const char* key) { return cell_of(fields, key); };
  const auto mib = [&fields](const char* key) {
    const double bytes = fields[key].is_number() ? fields[key].get<double>() : 0;
    return absl::StrFormat("%.1f MiB", bytes / (1 << 20));
  };
  std::string text = table_of_machines(fields["machines"]);
  text += "\n\ngroups in the cluster: " + field("groups");
  text += "\non machine " + field("id") + ": " + conditions_text(fields) + "; it leads " +
          field("groups_leading");
  text += "\nmemory: " + mib("memory_bytes") + " of " + mib("memory_budget_bytes");
  text +=
      "\nshared journal: " + mib("journal_disk_bytes") + ", " + mib("journal_live_bytes") + " live";
  text += "\nmoves under way: " + field("moves_open");
  if (!fields["moves"].empty()) {
    text += "\n\n" + table_of(fields["moves"], "MOVE OF", {"from", "to", "state"});
  }
  if (!fields["list"].empty()) {
    text += "\n\n" + table_of_groups(fields["list"]);
    const std::string shown = std::to_string(fields["list"].size());
    if (shown != field("groups_here")) {
      text += "\n(the worst " + shown + " of " + field("groups_here") +
              "; `synod groups list` shows all)";
    }
  }
  for (const std::string name : {"crowded", "incomplete", "trouble"}) {
    const std::string key = "groups_" + name;
    if (fields[key].is_string())
      text.append("\n\n").append(name).append(": ").append(field(key.c_str()));
  }
  return text;
}

Answer show_groups(const Call& call) {
  Answer said = ask_node(call);
  if (said.result != kOk) return said;
  Json fields = {{"machines", Json::array()}, {"moves", Json::array()}, {"list", Json::array()}};
  read_pairs(said.text, fields);
  return {kOk, overview_text(fields), fields};
}

Answer list_groups(const Call& call) {
  Json fields = {{"list", Json::array()}};
  Call page = call;
  Json last;
  while (true) {
    Answer said = ask_node(page);
    if (said.result != kOk) return said;
    read_pairs(said.text, fields);
    const Json next = fields.value("more_after", Json());
    fields.erase("more_after");
    if (!next.is_number() || next == last) return {kOk, table_of_groups(fields["list"]), fields};
    last = next;
    page.words.erase(std::ranges::find(page.words, "after"), page.words.end());
    page.words.insert(page.words.end(), {"after", next.dump()});
  }
}

// Repeats a move or a drain until it has ended, or has made no progress for --timeout.
Answer see_through(const Call& call) {
  using Clock = std::chrono::steady_clock;
  Clock::time_point deadline = Clock::now() + call.timeout;
  std::string pending;
  for (std::chrono::seconds pace = kFirstWait;; pace = std::min(2 * pace, kLongestWait)) {
    const auto left = std::chrono::ceil<std::chrono::seconds>(deadline - Clock::now());
    if (left.count() <= 0) return {kFailed, "no progress within --timeout: " + pending};
    Call step = call;
    step.words.push_back(std::to_string(std::min(pace, left).count()));
    step.timeout += kLongestWait;
    Answer said = ask_node(step);
    const Json now = said.fields.value("pending", Json());
    if (said.result != kOk || !now.is_string()) return said;
    if (now.get<std::string>() == pending) continue;
    pending = now.get<std::string>();
    deadline = Clock::now() + call.timeout;
    if (!call.json) std::cerr << "synod: " << printable_text(pending) << std::endl;
  }
}

// Group 0 first, and then one group of this machine after another, so that few are awake at once.
Answer upgrade_groups(const Call& call) {
  using Clock = std::chrono::steady_clock;
  if (call.words.size() > 2) return {kError, "`groups upgrade` takes no arguments"};
  Call step = call;
  step.words = {"groups", "list"};
  Answer listed = list_groups(step);
  if (listed.result != kOk) return listed;
  step.words = {"upgrade"};
  if (const Answer said = ask_node(step); said.result != kOk) {
    return {said.result, "group 0: " + said.text};
  }
  Words own;
  for (Json& group : listed.fields["list"]) {
    const Json& members = group["members"];
    if (std::count(members.begin(), members.end(), listed.fields["id"]) > 0)
      own.push_back(group["id"].dump());
  }
  Answer answer{kOk, "", {{"failures", Json::array()}}};
  std::size_t upgraded = 0;
  Clock::time_point deadline = Clock::now() + call.timeout;
  for (auto group = own.begin(); group != own.end() && Clock::now() < deadline; ++group) {
    step.group = *group;
    const Answer said = ask_node(step);
    if (said.result == kOk) {
      deadline = Clock::now() + call.timeout;
      if (++upgraded % kUpgradesPerLine != 0 || call.json) continue;
      std::cerr << "synod: " << upgraded << " of " << own.size() << " groups" << std::endl;
    } else {
      if (answer.result != kUnknown) answer.result = said.result == kUnknown ? kUnknown : kFailed;
      answer.fields["failures"].push_back({{"id", value_of("", *group)}, {"failure", said.text}});
    }
  }
  const std::size_t elsewhere = listed.fields["list"].size() - own.size();
  answer.fields.update(
      {{"upgraded", upgraded}, {"left", own.size() - upgraded}, {"elsewhere", elsewhere}});
  answer.text = absl::StrFormat("upgraded=%d left=%d elsewhere=%d", upgraded, own.size() - upgraded,
                                elsewhere);
  if (answer.result != kOk)
    answer.text += "\n" + table_of(answer.fields["failures"], "GROUP", {"failure"});
  return answer;
}

// The host reads the backups, and has another working directory.
Answer ask_to_recover(Call call) {
  for (std::size_t place = 3; place < call.words.size() && call.connect.empty(); ++place) {
    std::string& word = call.words[place];
    const bool is_consent = word == "force" || word == "despite-quorum" ||
                            word == "other-history" || word == "own-copy-only";
    if (std::error_code ignored; !word.empty() && !is_consent) {
      word = std::filesystem::absolute(word, ignored);
    }
  }
  return ask_node(call);
}

}  // namespace

Answer run_groups(const Call& call) {
  const Words& words = call.words;
  if (words.size() == 1) return show_groups(call);
  if (words[1] == "list") return list_groups(call);
  if (words[1] == "upgrade") return upgrade_groups(call);
  if (words[1] == "recover" || words[1] == "restore") return ask_to_recover(call);
  const bool waits =
      (words[1] == "drain" && words.size() == 3) || (words[1] == "move" && words.size() == 5);
  return waits ? see_through(call) : ask_node(call);
}

}  // namespace synod::command
