// Synod's messages in the words of single-decree Paxos.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include <synod/message.hpp>

#include "decree.hpp"

namespace console {

// The section of a promise in which its sender tells the value that it has learned.
inline constexpr char kLearnedSection[] = "learned";

// "#2"
[[nodiscard]] std::string name_of(synod::NodeId server);
// With control characters as \x1b, so that a value cannot disturb a terminal.
[[nodiscard]] std::string printable(std::string_view value);
[[nodiscard]] bool is_request(const synod::Message& message);

class Wording {
 public:
  // `instance` is the present one, and must outlive this object.
  explicit Wording(const std::uint64_t& instance) : instance_(instance) {}

  // "Accept { seq: 1.2, value: 42 }"
  [[nodiscard]] std::string of_message(const synod::Message& message);
  // "42", or "None"
  [[nodiscard]] std::string of_value(const synod::Entry& entry) const;
  // "Some(1.2, 42)"
  [[nodiscard]] std::string of_accepted(const synod::PlacedEntry& placed) const;
  void forget_proposals() { proposed_.clear(); }

 private:
  static std::string of(const synod::protocol::Prepare& prepare);
  std::string of(const synod::protocol::Promise& promise) const;
  std::string of(const synod::protocol::Conflict& conflict) const;
  std::string of(const synod::protocol::Propose& propose);
  static std::string of(const synod::protocol::Acceptance& acceptance);
  std::string of(const synod::protocol::Commit& commit) const;
  static std::string of(const synod::protocol::Fetch&) { return "Query"; }
  std::string of(const synod::protocol::Entries& answer) const;

  const std::uint64_t& instance_;
  std::map<synod::EntryId, std::string> proposed_;  // A commit names its value by this id.
};

}  // namespace console
