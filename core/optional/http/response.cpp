#include "http/response.hpp"

#include <span>

namespace synod::http_detail {
namespace {

// The lines that every response has. The empty line is not among them.
std::string head_of(Code code, const Envelope& envelope) {
  std::string head;
  head.reserve(256);
  head.append("HTTP/1.1 ").append(std::to_string(static_cast<int>(code))).append(" ");
  head.append(phrase_of(code)).append("\r\nCache-Control: no-store\r\nConnection: ");
  head.append(envelope.keeps_alive ? "keep-alive" : "close");
  head.append("\r\nX-Content-Type-Options: nosniff\r\n");
  if (!envelope.origin.has_value()) return head;
  return head + "Access-Control-Allow-Origin: " + *envelope.origin +
         "\r\nAccess-Control-Allow-Credentials: true"
         "\r\nAccess-Control-Expose-Headers: Synod-Position\r\n";
}

std::string_view headers_for(Code code) {
  switch (code) {
    case Code::kUnauthorized:
      return "WWW-Authenticate: Basic realm=\"synod\"\r\n";
    case Code::kMethodNotAllowed:
      return "Allow: GET, POST, OPTIONS\r\n";
    case Code::kTooManyRequests:
    case Code::kUnavailable:
      return "Retry-After: 1\r\n";
    default:
      return {};
  }
}

}  // namespace

Bytes bytes_of(std::string_view text) {
  const auto bytes = std::as_bytes(std::span(text));
  return {bytes.begin(), bytes.end()};
}

Bytes Envelope::with(Code code, std::string_view type, std::string_view body,
                     std::string_view headers) const {
  std::string text = head_of(code, *this);
  text.append(headers).append("Content-Type: ").append(type).append("\r\nContent-Length: ");
  text.append(std::to_string(body.size())).append("\r\n\r\n").append(body);
  return bytes_of(text);
}

Bytes Envelope::with(const Problem& problem) const {
  return with(problem.code, "application/problem+json", json_of(problem) + '\n',
              headers_for(problem.code));
}

Bytes Envelope::for_preflight() const {
  return bytes_of(head_of(Code::kNoContent, *this) +
                  "Access-Control-Allow-Methods: GET, POST\r\n"
                  "Access-Control-Allow-Headers: Authorization, Content-Type, Idempotency-Key, "
                  "Last-Event-ID\r\nAccess-Control-Max-Age: 600\r\n\r\n");
}

// Without the second header, nginx holds events back until its buffer is full.
Bytes Envelope::for_events() const {
  return bytes_of(head_of(Code::kOk, {false, origin}) +
                  "Content-Type: text/event-stream\r\nX-Accel-Buffering: no\r\n\r\n");
}

}  // namespace synod::http_detail
