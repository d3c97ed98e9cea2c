// Leases for operators and scripts. No node extends them, and they do not wait in line.
#include <absl/strings/numbers.h>
#include <absl/time/time.h>

#include <synod/component_access.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/text.hpp>

#include "lease_parts.hpp"

namespace synod {
namespace {

using Answer = decltype(Command::done);

constexpr std::size_t kListedMax = 32;

std::string list_leases(const Leases& state) {
  std::string text = "leases=" + std::to_string(state.lines().size());
  std::size_t listed = 0;
  for (const auto& [name, line] : state.lines()) {
    if (++listed > kListedMax) return text + " ...";
    const NodeId node = line.claims.front().node;
    text += " " + escape_text(name, " \"=") + "=token-" + std::to_string(line.token);
    text += ",for-" + absl::FormatDuration(absl::FromChrono(line.claims.front().countdown.timeout));
    if (node != NodeId()) text += ",node-" + to_string(node);
    if (line.claims.size() > 1) text += ",waiting-" + std::to_string(line.claims.size() - 1);
  }
  return text;
}

// Appends a Take or an Extend, and answers with the token if the claim then holds the lease.
template <class Kind>
void append_and_confirm(DecorationContext& context, const Kind& change, Answer done) {
  AppendRequest request = append_to<Leases>(leases::Change(change));
  request.done = [&context, change, done = std::move(done)](const auto& result) mutable {
    if (!result.ok()) return done(result.status());
    const Leases* const state = context.component<Leases>();
    if (state == nullptr) return done(absl::UnavailableError("the node has lost its state"));
    const Leases::Line* const line = state->find(change.name);
    if (line != nullptr && line->claims.front().id == change.claim) {
      return done("token=" + std::to_string(line->token));
    }
    done(std::is_same_v<Kind, leases::Take> ? leases::why_not_taken(*state, change.name)
                                            : absl::NotFoundError("the lease has ended"));
  };
  context.append(std::move(request));
}

struct LeaseCommand {
  std::string verb;
  std::string name = {};
  Duration duration = {};
  std::optional<std::uint64_t> token = {};
  bool is_forced = false;
};

// A program trusts its lease for a while without asking, so only force may end it.
absl::StatusOr<Leases::Line> line_of_command(const Leases& state, const LeaseCommand& command) {
  const Leases::Line* const line = state.find(command.name);
  if (line == nullptr) return absl::NotFoundError("no lease of this name is held");
  if (command.token.has_value() && *command.token != line->token) {
    return absl::NotFoundError("the lease has another holder, with the token " +
                               std::to_string(line->token));
  }
  const Leases::Claim& holder = line->claims.front();
  if (holder.node == NodeId() || command.is_forced) return *line;
  return absl::FailedPreconditionError(
      "a program at node " + to_string(holder.node) + " took the lease. It expires " +
      absl::FormatDuration(absl::FromChrono(holder.countdown.timeout)) +
      " after that program has stopped. If it has stopped, run `lease release NAME TOKEN force`");
}

absl::StatusOr<LeaseCommand> parse_lease_command(const std::vector<std::string>& words) {
  const absl::Status misfit = absl::InvalidArgumentError("wrong arguments");
  if (words == std::vector<std::string>{"leases"}) return LeaseCommand{"list"};
  if (words[0] != "lease" || words.size() < 3) return misfit;
  LeaseCommand command{words[1], words[2]};
  command.is_forced = words.size() == 5 && command.verb == "release" && words[4] == "force";
  if (words.size() > 4 && !command.is_forced) return misfit;
  if (command.verb == "release" && words.size() == 3) return command;
  if (words.size() == 3) return misfit;
  if (absl::Duration read; command.verb == "take" && absl::ParseDuration(words[3], &read)) {
    command.duration = absl::ToChronoMicroseconds(read);
    const absl::Status terms = leases::check_terms(command.name, command.duration);
    if (!terms.ok()) return terms;
    return command;
  }
  const bool takes_token = command.verb == "release" || command.verb == "extend";
  if (!takes_token || !absl::SimpleAtoi(words[3], &command.token.emplace())) return misfit;
  return command;
}

void obey(const LeaseCommand& command, const Leases& state, DecorationContext& context,
          Answer done) {
  if (command.verb == "list") return done(list_leases(state));
  if (command.verb == "take") {
    const leases::Take take{command.name, draw_id(context), NodeId(), command.duration};
    return append_and_confirm(context, take, std::move(done));
  }
  const absl::StatusOr<Leases::Line> line = line_of_command(state, command);
  if (!line.ok()) return done(line.status());
  const std::uint64_t claim = line->claims.front().id;
  if (command.verb == "extend") {
    return append_and_confirm(context, leases::Extend{command.name, claim}, std::move(done));
  }
  AppendRequest request = append_to<Leases>(leases::Change(leases::Release{command.name, claim}));
  request.done = [token = line->token, done = std::move(done)](const auto& result) mutable {
    result.ok() ? done("released token=" + std::to_string(token)) : done(result.status());
  };
  context.append(std::move(request));
}

}  // namespace

std::vector<std::string_view> Leaser::commands() const {
  return {"leases", "lease take NAME DURATION", "lease extend NAME TOKEN",
          "lease release NAME [TOKEN [force]]"};
}

void Leaser::on_command(Command command) {
  absl::StatusOr<LeaseCommand> parsed = parse_lease_command(command.words);
  if (!parsed.ok()) return command.done(parsed.status());
  read_component<Leases>(context_, [context = context_, parsed = *std::move(parsed),
                                    done = std::move(command.done)](const auto& found) mutable {
    found.ok() ? obey(parsed, **found, *context, std::move(done)) : done(found.status());
  });
}

}  // namespace synod
