// The replicated state: a chat room, which is a list of messages.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>
#include <synod/state.hpp>

namespace chat {

struct Put {
  std::string message;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(message);
  }
};

struct Get {
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
};

struct Chat {
  using Entry = Put;              // Goes through the log.
  using Outcome = std::uint64_t;  // The message's slot: its place in the list, from 1.
  using Query = Get;              // Does not go through the log.

  Outcome apply(const synod::ApplyContext&, const Put& put) {
    messages.push_back(put.message);
    return messages.size();
  }
  std::vector<std::string> answer(const Get&) const { return messages; }
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) {
    archive(messages);
  }

  std::vector<std::string> messages;
};

}  // namespace chat
