// Turns the bytes of a connection into requests of HTTP/1.1.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "http/problem.hpp"

namespace synod::http_detail {

// The limit for the request line with all headers, and for the line before a chunk.
inline constexpr std::size_t kHeadBytesMax = 16u << 10;

// A request, with the headers that the port reads.
struct HttpRequest {
  std::string method;
  std::string target;                    // The path and the query.
  std::optional<std::string> authority;  // Of an absolute target. It overrides `host`.
  std::optional<std::string> host;
  std::optional<std::string> origin;
  std::optional<std::string> authorization;
  std::optional<std::string> content_type;
  std::optional<std::string> content_encoding;
  std::optional<std::string> idempotency_key;
  std::optional<std::string> last_event_id;
  bool is_old = false;    // It is of HTTP/1.0.
  bool has_head = false;  // All its headers have come.
  bool keeps_alive = false;
  bool expects_continue = false;
  std::string body;

  friend bool operator==(const HttpRequest&, const HttpRequest&) = default;
};

// Its memory grows with the bytes that have come, and not with a length that they claim.
class RequestReader {
 public:
  enum class Progress : std::uint8_t { kInHead, kInBody, kComplete, kRefused };

  explicit RequestReader(std::size_t body_bytes_max);
  ~RequestReader();
  RequestReader(const RequestReader&) = delete;
  RequestReader& operator=(const RequestReader&) = delete;

  void add(std::string_view bytes) { input_ += bytes; }
  // Parses the bytes so far, up to the end of one request. After kRefused, do not call it again.
  [[nodiscard]] Progress read();
  // The request so far. It has all its headers from kInBody on.
  [[nodiscard]] const HttpRequest& request() const;
  // After kComplete: returns the request, and turns to the next one.
  [[nodiscard]] HttpRequest take();
  // After kRefused: says why.
  [[nodiscard]] const Problem& refusal() const { return refusal_; }
  // How many bytes have come since the end of the last request that was taken.
  [[nodiscard]] std::size_t held_bytes() const { return parsed_bytes_ + input_.size(); }

 private:
  class Parser;

  [[nodiscard]] Progress refuse(Code code, std::string why);

  std::size_t body_bytes_max_;
  std::unique_ptr<Parser> parser_;  // Of the current request.
  std::string input_;               // Not parsed yet.
  std::size_t parsed_bytes_ = 0;    // Of the current request.
  Problem refusal_;
};

}  // namespace synod::http_detail
