#include "wording.hpp"

#include <variant>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <synod/replica.hpp>

namespace console {

std::string name_of(synod::NodeId server) { return "#" + to_string(server); }

std::string printable(std::string_view value) {
  std::string text;
  for (const char each : value) {
    const bool is_plain = each == '\t' || !absl::ascii_iscntrl(static_cast<unsigned char>(each));
    text += is_plain ? std::string(1, each) : absl::StrCat("\\x", absl::Hex(each, absl::kZeroPad2));
  }
  return text;
}

bool is_request(const synod::Message& message) {
  return holds_alternative<synod::protocol::Prepare>(message) ||
         holds_alternative<synod::protocol::Propose>(message) ||
         holds_alternative<synod::protocol::Commit>(message) ||
         holds_alternative<synod::protocol::Fetch>(message);
}

std::string Wording::of_message(const synod::Message& message) {
  if (const auto* each = get_if<synod::protocol::Prepare>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Promise>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Conflict>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Propose>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Acceptance>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Commit>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Fetch>(&message)) return of(*each);
  if (const auto* each = get_if<synod::protocol::Entries>(&message)) return of(*each);
  return describe(message);
}

std::string Wording::of_value(const synod::Entry& entry) const {
  const Decree decree = Decree::of(entry);
  if (!decree.value) return "None";
  if (decree.instance == instance_) return printable(*decree.value);
  return absl::StrCat(printable(*decree.value), " of instance ", decree.instance);
}

std::string Wording::of_accepted(const synod::PlacedEntry& placed) const {
  return "Some(" + to_string(placed.coord) + ", " + of_value(placed.entry) + ")";
}

std::string Wording::of(const synod::protocol::Prepare& prepare) {
  return "Prepare { seq: " + to_string(prepare.coord) + " }";
}

std::string Wording::of(const synod::protocol::Promise& promise) const {
  if (const synod::VoteSection* learned = find_section(promise.vote, kLearnedSection)) {
    return "Prepare(Learned(" + printable(learned->bytes.text()) + "))";
  }
  return "Prepare(" + (promise.accepted.empty() ? "None" : of_accepted(promise.accepted[0])) + ")";
}

std::string Wording::of(const synod::protocol::Conflict& conflict) const {
  std::string text = "Refuse { seq: " + to_string(conflict.coord);
  if (conflict.promised > conflict.coord) text += ", promised: " + to_string(conflict.promised);
  if (conflict.settled) text += ", chosen: " + of_value(conflict.settled->entry);
  return text + " }";
}

std::string Wording::of(const synod::protocol::Propose& propose) {
  std::string text = "Accept { seq: " + to_string(propose.coord);
  for (const synod::Entry& entry : propose.entries) {
    text += ", value: " + (proposed_[entry.id] = of_value(entry));
  }
  return text + " }";
}

std::string Wording::of(const synod::protocol::Acceptance& acceptance) {
  return "Accept { seq: " + to_string(acceptance.coord) + " }";
}

std::string Wording::of(const synod::protocol::Commit& commit) const {
  if (!commit.entries.empty()) return "Learn { value: " + of_value(commit.entries[0].entry) + " }";
  if (commit.by_id.empty() || commit.by_id[0].ids.empty()) return "Learn";
  const auto proposed = proposed_.find(commit.by_id[0].ids[0]);
  if (proposed != proposed_.end()) return "Learn { value: " + proposed->second + " }";
  return "Learn { seq: " + to_string(commit.by_id[0].coord) + " }";
}

std::string Wording::of(const synod::protocol::Entries& answer) const {
  for (const synod::PlacedEntry& placed : answer.entries) {
    const Decree decree = Decree::of(placed.entry);
    if (decree.instance != instance_ || !decree.value) continue;
    return "Query(Some(" + printable(*decree.value) + "))";
  }
  return "Query(None)";
}

}  // namespace console
