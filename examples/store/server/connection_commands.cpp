// Transactions, and the other modes of a connection.
#include "store/commands/shared.hpp"
#include "store/server/handler.hpp"

namespace store {
namespace {

void ping(Request& request) {
  request.check_arity(request.left() <= 1);
  const Text message = request.left() == 1 ? request[1] : "";
  if (request.client.only_listens())
    return request.reply.strings(std::array<Text, 2>{"pong", message});
  request.left() == 1 ? request.reply.string(message) : request.reply.status("PONG");
}

void echo(Request& request) { request.reply.string(request[1]); }

void select_database(Request& request) {
  request.client.select(to_database(request[1]));
  request.reply.ok();
}

void quit(Request& request) {
  request.reply.ok();
  request.client.phase = Client::Phase::kEnding;
}

void reset(Request& request) {
  Client& client = request.client;
  request.server.subscriptions.remove_all(client);
  request.server.log_in(client, client.certified_user);
  client.transaction = {};
  client.protocol = Protocol::kResp2;
  client.allows_stale = false;
  client.select(0);
  client.name.clear();
  request.reply.status("RESET");
}

template <bool kAllows>
void allow_stale(Request& request) {
  request.client.allows_stale = kAllows;
  request.reply.ok();
}

// Each write had its copies before it was acknowledged.
void wait_for_copies(Request& request) {
  request.integer();
  require(request.integer("ERR timeout is not an integer or out of range") >= 0,
          "ERR timeout is negative");
  request.reply.integer(request.server.backend.overview().copies - 1);
}

void multi(Request& request) {
  request.client.transaction.open();
  request.reply.ok();
}

void exec(Request& request) { request.conversation.start(request.client.transaction.finish()); }

void unwatch(Request& request) {
  request.client.transaction = {};
  request.reply.ok();
}

void discard(Request& request) {
  require(request.client.transaction.is_open(), "ERR DISCARD without MULTI");
  unwatch(request);
}

// Outside a transaction, the state answers WATCH.
void refuse_watch(Request& /*request*/) { fail("ERR WATCH inside MULTI is not allowed"); }

}  // namespace

NodeCommands connection_commands() {
  return {
      {"discard", 1, discard, Timing::kAtOnce},
      {"echo", 2, echo},
      {"exec", 1, exec, Timing::kAtOnce},
      {"multi", 1, multi, Timing::kAtOnce},
      {"ping", -1, ping},
      {"quit", -1, quit, Timing::kAtOnce, Rights::kNone},
      {"readonly", 1, allow_stale<true>},
      {"readwrite", 1, allow_stale<false>},
      {"reset", 1, reset, Timing::kAtOnce, Rights::kNone},
      {"select", 2, select_database},
      {"unwatch", 1, unwatch},
      {"wait", 3, wait_for_copies},
      {"watch", -2, refuse_watch, Timing::kAtOnce},
  };
}

}  // namespace store
