// File: caller.hpp
//
// Who has appended an entry, or asks a query. A state learns that if its apply() takes a
// CallContext, or if its answer() takes a Caller before the query. See docs/how-to/tls.md.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include <synod/detail/printing.hpp>

namespace synod {

// Which kind of program has called.
enum class CallerKind : std::uint8_t {
  kUnknown,  // The entry came from a program that did not record its callers. Grant it nothing.
  kServer,   // The server's own code has called its node.
  kClient,   // It has called through a port.
};

// For an entry, it is the same at all nodes and in every replay.
struct Caller {
  CallerKind kind = CallerKind::kUnknown;  // Check it before you trust `user`.
  std::string user = {};  // The name that a client has proved. It is empty without TLS.

  // The server itself.
  [[nodiscard]] static Caller server() { return {CallerKind::kServer}; }
  // A client, who has proved that name.
  [[nodiscard]] static Caller client(std::string name) {
    return {CallerKind::kClient, std::move(name)};
  }
  // No client can make this true, whatever their name.
  [[nodiscard]] bool is_server() const { return kind == CallerKind::kServer; }

  friend bool operator==(const Caller&, const Caller&) = default;
  SYNOD_PRINTED(kind, user);
};
// All requests of a connection share their caller.
using CallerPtr = std::shared_ptr<const Caller>;

// A client without a name. Copies of the result cost nothing.
[[nodiscard]] CallerPtr anonymous_client();

SYNOD_PRINTS_NAMES(CallerKind);

}  // namespace synod
