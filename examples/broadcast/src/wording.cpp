#include "broadcast/src/wording.hpp"

#include <algorithm>

#include <synod/replica.hpp>
#include <synod/status_line.hpp>

#include "broadcast/src/config.hpp"
#include "broadcast/src/messages.hpp"
#include "common/command_line.hpp"

namespace broadcast {
namespace {

std::string text_of(const synod::Message& message) {
  if (const auto submit = content_of<Submit>(message)) {
    const Batch& batch = submit->batch;
    if (batch.lines.empty())
      return "which of " + std::to_string(batch.first) + " values are missing?";
    return "submit values " + std::to_string(batch.first + 1) + ".." + std::to_string(batch.end());
  }
  const auto ack = content_of<Ack>(message);
  return ack ? "ack " + std::to_string(ack->count) + " values" : synod::one_line(describe(message));
}

}  // namespace

std::string with_role_names(std::string text) {
  const std::string word = "node ";
  for (std::size_t at = text.find(word); at != text.npos; at = text.find(word, at + 1)) {
    const std::size_t begin = at + word.size();
    const std::size_t end = std::min(text.find_first_not_of("0123456789", begin), text.size());
    const auto id = examples::parse_number(text.substr(begin, end - begin), 1, 1ull << 32);
    if (id.has_value()) text.replace(at, end - at, Process::of(synod::NodeId(*id)).name());
  }
  return text;
}

std::string line_of(const synod::Traffic& traffic) {
  std::string line =
      Process::of(traffic.node).name() + (traffic.is_sent ? " sends to" : " receives from");
  std::optional<Role> last;
  for (const synod::NodeId peer : traffic.peers) {
    const Process each = Process::of(peer);
    line += last == each.role ? ',' : ' ';
    line += last == each.role ? std::to_string(each.number) : each.name();
    last = each.role;
  }
  return line + ": " + text_of(traffic.message);
}

}  // namespace broadcast
