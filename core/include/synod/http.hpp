// File: http.hpp
//
// Lets a client port also answer HTTP with JSON (synod/json.hpp). Link synod::http.
//
//   return synod::serve<Chat>(count, words, {.node = {.cluster = "chat"},
//                                            .client_port = {.http = synod::http_for<Chat>()}});
//
// The server then has the flag --http. See docs/how-to/client.md.
//
// The routes are these. At a port of many groups, "/groups/7" goes before each of them.
//
// - POST /append takes an entry, and returns its outcome. With the header Idempotency-Key, of 1 to
//   255 bytes, it takes effect once.
// - POST /query takes a query, and returns the answer. An empty body stands for {}, and so does
//   GET /query. The read is linearizable unless the parameter `stale` is given. The header
//   Synod-Position tells after which round the state was read: follow the feed from there.
// - GET /feed returns server-sent events, if the node has a synod::Feed. Each has an entry as its
//   data, and its position as its id. The feed begins after the header Last-Event-ID, or else after
//   the parameter `after`, or else at the start of the log. If it fails later, its last event has
//   the type `problem`. HEAD works wherever GET does.
//
// The parameter `timeout`, such as ?timeout=30s, says how long the node tries or waits: ten seconds
// by default, and a minute at most. A body must be application/json, or application/octet-stream
// if the type has only a ValueFormat, as synod::Payload does.
//
// An error is application/problem+json (RFC 9457). Beside `title`, `status` and `detail`, it has
// the `fate` of the entry: "did-not-happen", "unknown" or "happened". It may have the `kind` of an
// AppendError, and the `path` of a wrong field as a JSON Pointer. It has `ready`, which is false,
// if a query has waited for the state until its time-out. These are the statuses:
//
// - 400: the request is invalid. 404, 405, 413, 415 and 431 mean what they always do.
// - 401: the password is missing or wrong. 403: the user, the site or the entry is refused.
// - 408: the request did not arrive within HttpOptions::request_timeout.
// - 409: the entry took effect, but its outcome is forgotten; or the date of its key is older than
//   the cluster remembers, or in the future.
// - 410: the feed no longer has the entries, or the position is of another cluster.
// - 421: this node does not serve the request. For a group, `machines` lists those that do.
// - 422: the Idempotency-Key has been used with another entry.
// - 429, 503, 504 and 507: a limit is reached, the node cannot serve, the time-out has passed, or
//   the disk is full. Try again, at any node, with the same Idempotency-Key.
// - 500: the state's answer() has thrown, or the response would exceed eight times
//   ClientPortOptions::unsent_bytes_max.
//
// Each user has their own keys, and so has each group. A request with a key may be a repeat, so its
// fate is "did-not-happen" only with the status 422. It gets 503 where others get 429.
//
// The port translates values of more than 32 KiB on two threads of its own. So serialize() may run
// there for an entry, a query, an outcome or an answer, but never for the state.
#pragma once

#include <utility>
#include <vector>

#include <synod/client_port.hpp>
#include <synod/http/detail/http_codec.hpp>
#include <synod/json.hpp>

namespace synod {

// Returns `options`, for ClientPortOptions::http, made able to serve the state S. For a port of
// many groups, name the state of each kind.
template <class... S>
[[nodiscard]] HttpOptions http_for(HttpOptions options = {}) {
  static_assert(sizeof...(S) > 0, "synod: name the state, as in http_for<Chat>()");
  std::vector<http_detail::Codec> codecs = {http_detail::codec_of<S>()...};
  return http_detail::with_codecs(std::move(options), std::move(codecs));
}

}  // namespace synod
