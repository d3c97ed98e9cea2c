#include "store/server/peers/roll_call.hpp"

namespace store {

void RollCall::ask(const std::vector<std::uint64_t>& nodes, ListRequest request, Done done) {
  request.number = ++last_number_;
  Question& question = questions_[request.number] = {std::move(done)};
  for (const std::uint64_t node : nodes) {
    question.awaited[node] = 0;
    backend_.tell(node, request);
  }
}

// A long note would hold up the protocol's messages.
void RollCall::answer(std::uint64_t node, const ListRequest& request, Text lines) {
  constexpr std::size_t kNoteBytes = 32u << 10;
  std::vector<Text> parts;
  do {
    const std::size_t end = std::min(lines.find('\n', kNoteBytes), lines.size());
    lines.remove_prefix(parts.emplace_back(lines.substr(0, end + 1)).size());
  } while (!lines.empty());
  for (const Text part : parts)
    backend_.tell(node, ListPart{request.number, parts.size(), std::string(part)});
}

void RollCall::on_part(std::uint64_t from, const ListPart& part) {
  const auto found = questions_.find(part.number);
  if (found == questions_.end() || !found->second.awaited.contains(from)) return;
  Question& question = found->second;
  question.lines += part.lines;
  if (++question.awaited[from] >= part.parts) question.awaited.erase(from);
  if (question.awaited.empty()) finish(part.number);
}

void RollCall::on_tick() {
  std::vector<std::uint64_t> overdue;
  for (auto& [number, question] : questions_) {
    if (--question.ticks_left < 0) overdue.push_back(number);
  }
  for (const std::uint64_t number : overdue) finish(number);
}

void RollCall::finish(std::uint64_t number) {
  const Question question = std::move(questions_.extract(number).mapped());
  question.done(question.lines);
}

}  // namespace store
