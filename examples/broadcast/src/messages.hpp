// What clients and proposers say to each other. Both messages travel as a synod::Note, over the
// same communicator as the messages of Paxos.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include <cereal/types/string.hpp>
#include <synod/guarded_archive.hpp>
#include <synod/message.hpp>

namespace broadcast {

// Visits each value that has a newline after it.
void for_each_value(std::string_view lines, auto&& visit) {
  for (std::size_t end = 0; (end = lines.find('\n')) != lines.npos; lines.remove_prefix(end + 1)) {
    visit(lines.substr(0, end));
  }
}

// Consecutive values of one client. Each batch becomes one entry of the log.
struct Batch {
  std::uint64_t session = 0;  // A client draws it at its start.
  std::uint64_t first = 0;    // The client numbers its values from 0.
  std::string lines;          // Each value, and a newline after it.

  [[nodiscard]] std::uint64_t end() const {
    std::uint64_t next = first;
    for_each_value(lines, [&next](std::string_view) { ++next; });
    return next;
  }
  void serialize(auto& archive) { archive(session, first, lines); }
};

// From a client to all proposers. With an empty batch it asks the leader what is missing below
// `batch.first`. On a slow link that is much cheaper than repeating values that are only late.
struct Submit {
  static constexpr const char* kName = "submit";
  Batch batch;
  std::uint64_t acknowledged = 0;  // As far as the client knows.
  std::uint64_t pass = 0;          // Counts the times that the client went back, from 1.

  void serialize(auto& archive) { archive(batch, acknowledged, pass); }
};

// From the leader to a client: the first `count` values of the session are decided.
struct Ack {
  static constexpr const char* kName = "ack";
  std::uint64_t session = 0;
  std::uint64_t count = 0;
  // Unless this is 0: in this pass, the leader lacks the values from `missing_from` on.
  std::uint64_t pass = 0;
  std::uint64_t missing_from = 0;
  // This broadcast lacks values that the client says were acknowledged, so it is a new one.
  bool is_new_broadcast = false;

  void serialize(auto& archive) { archive(session, count, pass, missing_from, is_new_broadcast); }
};

template <class Content>
[[nodiscard]] synod::protocol::Note note_of(const Content& content) {
  synod::Bytes bytes;
  synod::write_value(content, bytes);
  return {Content::kName, synod::Payload::of(std::move(bytes))};
}

// Nothing if the message is of another type, or malformed.
template <class Content>
[[nodiscard]] std::optional<Content> content_of(const synod::Message& message) {
  const auto* const note = std::get_if<synod::protocol::Note>(&message);
  if (note == nullptr || note->name != Content::kName) return std::nullopt;
  Content content;
  if (!synod::decode_value(note->bytes.bytes(), content).empty()) return std::nullopt;
  return content;
}

}  // namespace broadcast
