#include "proposer.hpp"

#include <algorithm>
#include <chrono>

namespace console {

Proposer::Proposer(Stage& stage, Server& server, Proposal& proposal)
    : stage_(stage), server_(server), proposal_(proposal), applied_before_(server.view().applied) {
  const Value& value = proposal.value;
  stage.trace.handles_command(
      server.id(), value ? "Propose { value: " + printable(*value) + " }" : "Query { majority }");
  attempt();
}

bool Proposer::advance() {
  // What the server knew before does not count: a proposal needs a majority.
  const bool has_news = server_.view().applied > applied_before_;
  if (has_news && (server_.learned() || server_.has_succeeded())) {
    server_.step_down();
    proposal_.chosen = server_.learned();
    return proposal_.is_decided = true;
  }
  if (server_.is_attempting() && stage_.now >= give_up_at_) server_.step_down();
  if (!server_.is_attempting() && !retry_at_) retry_at_ = stage_.now.after(draw_pause());
  if (retry_at_ && stage_.now >= *retry_at_) attempt();
  return false;
}

void Proposer::attempt() {
  ++attempts_;
  retry_at_.reset();
  give_up_at_ =
      stage_.now.after(std::chrono::milliseconds(700) + 8 * stage_.settings.longest_delay());
  const Value learned = server_.learned();
  if (learned && learned != proposal_.value) {
    stage_.trace.says(Happening::kNote, server_.id(),
                      "Server " + name_of(server_.id()) + " adopts " + printable(*learned) +
                          ": it has learned that this value is chosen.");
  }
  server_.attempt(learned ? learned : proposal_.value);
}

// Two proposers could outbid each other for ever. Random pauses that grow let one of them finish.
synod::Duration Proposer::draw_pause() {
  const synod::Duration unit = std::chrono::milliseconds(2) + stage_.settings.longest_delay();
  return stage_.prng.between(synod::Duration(1), unit * (1 << std::min(attempts_, 4)));
}

}  // namespace console
