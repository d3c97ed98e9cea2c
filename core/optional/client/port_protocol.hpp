// How a second protocol, such as HTTP, gets the users, the rights and the limits of a port for
// clients. It translates its requests, and the port treats them as its own.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include <synod/client_port.hpp>

#include "client/client_link.hpp"
#include "client/client_router.hpp"
#include "requests/client_messages.hpp"

namespace synod::client_detail {

// The port's side of one connection. Use it on the port's strand.
class Seat {
 public:
  virtual ~Seat() = default;

  [[nodiscard]] virtual ClientLink& client_link() = 0;
  [[nodiscard]] virtual const std::string& cluster_name() const = 0;
  [[nodiscard]] virtual bool serves_groups() const = 0;
  [[nodiscard]] virtual std::size_t answer_bytes_max() const = 0;
  // Changes the user of the connection. Returns false, and reports it, if the password is wrong.
  [[nodiscard]] virtual bool log_in(const Login& login) = 0;
  // Whether the connection may hold more than kReadBytes of a request now. If not, the port wakes
  // the link when it may.
  [[nodiscard]] virtual bool begin_large() = 0;
  // The connection has a whole request, or has given one up.
  virtual void end_request() = 0;
  // Dialogue::on_answer() follows, perhaps inside this call. `bytes` is the request's size.
  virtual void submit(Request request, std::size_t bytes) = 0;
  // Closes the connection, and destroys the seat. Do not call it from a callback of the link.
  virtual void leave() = 0;
};

// The protocol's side of one connection. Its seat owns it, and calls it on the port's strand.
class Dialogue {
 public:
  virtual ~Dialogue() = default;

  // Takes all bytes that have come. They are none when the link was woken.
  virtual void on_bytes(std::span<const std::byte> bytes) = 0;
  // After false, the link reads nothing until it is woken.
  [[nodiscard]] virtual bool wants_bytes() = 0;
  // Whether its request only waits for news, so that the client loses nothing if it must ask again.
  [[nodiscard]] virtual bool only_waits() const = 0;
  // The postscript may be null.
  virtual void on_answer(absl::StatusOr<Payload> result,
                         const ClientRouter::Postscript* postscript) = 0;
  // The port is about to close the connection, to make room for another one.
  virtual void on_displaced(const std::string& why) = 0;
  // The link has written all that it was given.
  virtual void on_drained() = 0;
};

// A caller without a certificate must name a user within this many bytes.
inline constexpr std::size_t kIntroductionBytesMax = 16u << 10;

// One object serves all connections of a port, on the port's strand.
class PortProtocol {
 public:
  virtual ~PortProtocol() = default;

  [[nodiscard]] virtual std::shared_ptr<Dialogue> begin(Seat& seat) = 0;
  // These four concern the first bytes of a TLS caller who has no certificate. The first one
  // tells whether login_in() needs no more of them.
  [[nodiscard]] virtual bool is_introduced(std::span<const std::byte> input) const = 0;
  [[nodiscard]] virtual std::optional<Login> login_in(std::span<const std::byte> input) const = 0;
  // Whether they are an ordinary step before a login, such as a request that awaits the challenge.
  [[nodiscard]] virtual bool precedes_login(std::span<const std::byte> input) const = 0;
  // The last bytes for a caller whom the port does not let in. `input` may be empty.
  [[nodiscard]] virtual Bytes denial(std::span<const std::byte> input,
                                     const std::string& why) const = 0;
  // The last bytes for a caller for whom the port has no room.
  [[nodiscard]] virtual Bytes apology(const std::string& why) const = 0;
};

}  // namespace synod::client_detail
