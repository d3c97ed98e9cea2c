// The store's own commands: members, the leader, and sessions.
#include <synod/status.hpp>

#include "store/server/handler.hpp"
#include "store/server/jobs/pipeline.hpp"

namespace store {
namespace {

void synod_help(Request& request) {
  request.reply.strings(std::to_array<Text>({
      "SYNOD STATUS | MEMBERS | LEADER | VERSIONS: this node's view of the cluster",
      "SYNOD LEADER TRANSFER id",
      "SYNOD MEMBER ADD id=host:port",
      "SYNOD MEMBER REMOVE id",
      "SYNOD MEMBER REPLACE old-id id=host:port",
      "SYNOD SNAPSHOT | UPGRADE",
      "SYNOD SESSION: opens a session",
      "SYNOD ONCE session number command...: a repeat returns the first reply",
      "SYNOD END session",
  }));
}

// The admin port's answers begin with ok, failed, unknown or error.
void reply_admin(Reply reply, const std::string& line) {
  const std::string rest = line.substr(line.find(' ') + 1);
  if (line.starts_with("ok")) return reply.string(rest);
  reply.error((line.starts_with("unknown") ? "UNKNOWN " : "ERR ") + rest);
}

void administer(Request& request) {
  require(request.left() == 1 || request.client.rights == Rights::kAdmin,
          "NOPERM only the users in --admins may change the cluster");
  std::string line = lower(request.next());
  for (const Text word : request.rest()) {
    const bool has_address = word.find('=') != Text::npos;
    line += ' ' + (has_address ? std::string(word) : lower(word));
  }
  require(line.size() <= 4096, "ERR the command may have at most 4096 bytes");
  const std::string& user = request.client.user;
  request.server.backend.administer(user.empty() ? "a client" : "user " + user, line,
                                    [resume = request.conversation.suspend()](std::string answer) {
                                      resume([&](Reply reply) { reply_admin(reply, answer); });
                                    });
}

synod::SessionId to_session(Text word) {
  synod::SessionId session;
  require(synod::parse_session_id(word, session),
          "ERR invalid session: get one from SYNOD SESSION");
  return session;
}

void open_session(Request& request) {
  request.server.backend.open_session([resume = request.conversation.suspend()](auto session) {
    resume([&](Reply reply) {
      if (session.ok()) return reply.string(to_string(*session));
      const auto error = synod::append_error(session.status());
      const bool is_full = error && error->kind == synod::AppendErrorKind::kOverloaded;
      reply.error(
          is_full ? "TRYAGAIN too many sessions or commands: close unused sessions with SYNOD END"
                  : failure_text(session.status()));
    });
  });
}

void end_session(Request& request) {
  const synod::SessionId session = to_session(request[2]);
  request.server.backend.end_session(
      session, [resume = request.conversation.suspend()](auto status) {
        resume([&](Reply reply) { status.ok() ? reply.ok() : reply.error(failure_text(status)); });
      });
}

Draft draft_once(Client& client, Words words) {
  if (words.size() == 1 && is(words[0], "exec")) return client.transaction.finish();
  client.transaction.on_refused_request();
  require(!client.transaction.is_open(), "ERR in a transaction, SYNOD ONCE takes only EXEC");
  const Handler handler = Handler::of(words);
  if (const std::string refusal = handler.refusal(client, words); !refusal.empty()) fail(refusal);
  require(handler.in_state != nullptr && handler.name() != "watch",
          "ERR SYNOD ONCE takes a command on keys, PUBLISH or EXEC");
  check_database(client, *handler.in_state);
  Draft draft;
  draft.add(handler.in_state, encode_request(words));
  return draft;
}

void once(Request& request) {
  request.next();
  const synod::SessionId session = to_session(request.next());
  const std::uint64_t number = request.at_least(1, "ERR a session numbers its commands from 1");
  Draft draft = draft_once(request.client, request.words().subspan(4));
  draft.job.route = Route::kLog;
  draft.job.once = {.session = session, .number = number, .released_below = number};
  Batch& batch = draft.job.batch;
  batch.once = Name(batch.requests).hash() + static_cast<int>(request.client.protocol) +
               2 * batch.is_transaction;
  request.conversation.start(std::move(draft));
}

}  // namespace

// The admin port also has commands that write files. They must not be reachable from a network.
NodeCommands synod_commands() {
  return {
      {"synod", -2, list_subcommands},
      {"synod|end", 3, end_session, Timing::kAlone, Rights::kWrite},
      {"synod|help", 2, synod_help},
      {"synod|leader", -2, administer, Timing::kAlone},
      {"synod|member", -3, administer, Timing::kAlone, Rights::kAdmin},
      {"synod|members", 2, administer, Timing::kAlone},
      {"synod|once", -5, once, Timing::kAtOnce, Rights::kWrite},
      {"synod|session", 2, open_session, Timing::kAlone, Rights::kWrite},
      {"synod|snapshot", 2, administer, Timing::kAlone, Rights::kAdmin},
      {"synod|status", 2, administer, Timing::kAlone},
      {"synod|upgrade", 2, administer, Timing::kAlone, Rights::kAdmin},
      {"synod|versions", 2, administer, Timing::kAlone},
  };
}

}  // namespace store
