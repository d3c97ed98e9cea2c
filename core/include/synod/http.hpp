// File: http.hpp
//
// Lets a client port also answer HTTP with JSON (synod/json.hpp). Link synod::http.
//
//   return synod::serve<Chat>(count, words, {.node = {.cluster = "chat"},
//                                            .client_port = {.http = synod::http_for<Chat>()}});
//
// The server then has the flag --http. docs/reference/http.md has the routes and the statuses.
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
