// Turns the admin port's lines into text for people, and into JSON.
#include <cstdio>
#include <iostream>
#include <set>

#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <synod/text.hpp>

#include "tools/command/command.hpp"
#include "tools/shared/output.hpp"

namespace synod::command {
namespace {

std::pair<std::string, std::string> cut_at(const std::string& text, const char* mark) {
  return absl::StrSplit(text, absl::MaxSplits(mark, 1));
}

// JSON cannot carry other bytes than UTF-8, so such a text keeps its escapes.
std::string text_of(const std::string& escaped) {
  const std::string text = unescape_text(escaped);
  return is_utf8(text) ? text : escaped;
}

Answer members_answer(const std::string& text) {
  const auto [members, pending] = cut_at(text, " pending: ");
  Answer answer{kOk, absl::StrJoin(words_of(members), "\n"), {{"members", Json::array()}}};
  for (const std::string& word : words_of(members)) {
    const auto [id, list] = cut_at(word, "=");
    if (id == "quorums") answer.fields[id] = list;
    if (!value_of("", id).is_number()) continue;
    const std::string parts = absl::StrReplaceAll(list, {{",weight-", ",weight:"}});
    answer.fields["members"].push_back(node_of(id, parts, {"address", "role", "health"}));
  }
  answer.fields["pending"] = pending.empty() ? Json() : Json(pending);
  if (!pending.empty()) answer.text += "\npending: " + pending;
  return answer;
}

// Each lease is also a field of its own, unless the answer needs that name.
Answer leases_answer(const std::string& text) {
  Answer answer{kOk, text, {{"leases", 0}, {"held", Json::array()}}};
  for (const std::string& word : words_of(text)) {
    const auto [name, list] = cut_at(word, "=");
    if (!list.starts_with("token-")) {
      if (name == "leases") answer.fields[name] = value_of(name, list);
      continue;
    }
    Json lease = {{"name", text_of(name)}};
    for (const std::string& part : split_list(list)) {
      const auto [key, value] = cut_at(part, "-");
      lease[key] = value_of(key, value);
    }
    answer.fields["held"].push_back(std::move(lease));
    answer.fields.emplace(text_of(name), list);
  }
  return answer;
}

Answer pairs_answer(const std::string& text, bool is_status) {
  Answer answer{kOk, is_status ? absl::StrJoin(words_of(text), "\n") : text};
  if (is_status) answer.fields["peers"] = Json::array();
  for (const std::string& word : words_of(text)) {
    const auto [key, value] = cut_at(word, "=");
    if (is_status && key.starts_with("peer")) {
      answer.fields["peers"].push_back(node_of(key.substr(4), value, {"link"}));
    } else if (!value.empty()) {
      answer.fields[key] = value_of(key, value);
    }
  }
  return answer;
}

}  // namespace

Words words_of(const std::string& text) {
  Words words(1);
  bool is_quoted = false;
  for (const char c : text) {
    is_quoted = is_quoted != (c == '"');
    c == ' ' && !is_quoted ? void(words.emplace_back()) : words.back().push_back(c);
  }
  std::erase(words, "");
  return words;
}

Json value_of(const std::string& key, const std::string& text) {
  // These may look like numbers, but many readers of JSON would round them.
  static const std::set<std::string> kTexts = {"cluster_id",   "incarnation", "log_digest",
                                               "state_digest", "coord",       "mandate"};
  if (text.starts_with('"')) return text_of(text.substr(1, text.size() - 2));
  if (key == "members" || key == "silent") {
    Json ids = Json::array();
    if (text == "none") return ids;
    for (const std::string& id : Words(absl::StrSplit(text, ','))) ids.push_back(value_of("", id));
    return ids;
  }
  if (text == "none") return nullptr;
  std::uint64_t number = 0;
  return !kTexts.contains(key) && absl::SimpleAtoi(text, &number) ? Json(number) : Json(text);
}

Json node_of(const std::string& id, const std::string& list, const Words& keys) {
  Json node = {{"id", value_of("", id)}};
  const Words parts = absl::StrSplit(list, ',');
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto [key, value] =
        i < keys.size() ? std::pair(keys[i], parts[i]) : cut_at(parts[i], ":");
    if (key == "address" || key == "kind" || key == "failure") {
      node[key] = text_of(value);
    } else if (key == "members") {
      node[key] = value_of(key, absl::StrReplaceAll(value, {{"+", ","}}));
    } else {
      node[key] = value.empty() && i >= keys.size() ? Json(true) : value_of(key, value);
    }
  }
  return node;
}

Answer parse_answer(const std::string& verb, const std::string& line) {
  const auto [first, text] = cut_at(line, " ");
  for (const Result result : {kFailed, kError, kUnknown}) {
    if (first == kResultNames[result]) return {result, text};
  }
  if (first != "ok") return {kUnknown, "the answer is not that of an admin port: check --admin"};
  if (verb == "member" || verb == "members") return members_answer(text);
  if (verb == "leases") return leases_answer(text);
  return pairs_answer(text, verb == "status");
}

int print(const Call& call, const Answer& answer) {
  if (call.json) {
    Json all = answer.fields;
    all["result"] = kResultNames[answer.result];
    all["text"] = answer.text;
    std::cout << all.dump(2, ' ', /*ensure_ascii=*/true, Json::error_handler_t::replace)
              << std::endl;
  } else if (answer.result == kOk) {
    std::cout << tools::printable_lines(answer.text) << std::endl;
  } else {
    std::cerr << "synod: " << kResultNames[answer.result] << ": "
              << tools::printable_lines(answer.text) << std::endl;
  }
  if (!std::cout) std::perror("synod: the command has run, but its answer cannot be written");
  // The command has run, so a script must not take it as failed.
  return std::cout || answer.result != kOk ? answer.result : kUnknown;
}

}  // namespace synod::command
