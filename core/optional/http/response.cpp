#include "http/response.hpp"

#include <chrono>
#include <format>
#include <initializer_list>
#include <span>

#include "http/route.hpp"

namespace synod::http_detail {
namespace {

// The lines that every response has. The empty line is not among them.
std::string head_of(Code code, const Envelope& envelope) {
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  std::string head = std::format(
      "HTTP/1.1 {} {}\r\nDate: {:%a, %d %b %Y %T} GMT\r\nCache-Control: no-store\r\n"
      "Connection: {}\r\nX-Content-Type-Options: nosniff\r\n",
      static_cast<int>(code), phrase_of(code), now, envelope.keeps_alive ? "keep-alive" : "close");
  if (!envelope.origin.has_value()) return head;
  return head + "Access-Control-Allow-Origin: " + *envelope.origin +
         "\r\nAccess-Control-Allow-Credentials: true"
         "\r\nAccess-Control-Expose-Headers: Synod-Position\r\n";
}

std::string headers_for(const Problem& problem) {
  switch (problem.code) {
    case Code::kUnauthorized:
      return "WWW-Authenticate: Basic realm=\"synod\"\r\n";
    case Code::kMethodNotAllowed:
      return std::format("Allow: {}\r\n", problem.allowed);
    case Code::kTooManyRequests:
    case Code::kUnavailable:
      return "Retry-After: 1\r\n";
    default:
      return {};
  }
}

// It allocates once, because a part may be large.
Bytes bytes_of_all(std::initializer_list<std::string_view> parts) {
  std::size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  Bytes bytes;
  bytes.reserve(size);
  for (const std::string_view part : parts) bytes.append_range(std::as_bytes(std::span(part)));
  return bytes;
}

}  // namespace

Bytes bytes_of(std::string_view text) { return bytes_of_all({text}); }

Bytes Envelope::with(Code code, std::string_view type, std::string_view body,
                     std::string_view headers) const {
  return bytes_of_all({head_of(code, *this), headers, "Content-Type: ", type,
                       "\r\nContent-Length: ", std::to_string(body.size()), "\r\n\r\n",
                       omits_body ? "" : body});
}

// An earlier request with the same key may have taken effect, unless another entry has the key.
Bytes Envelope::with(Problem problem) const {
  if (may_be_repeat && problem.fate == Fate::kDidNotHappen &&
      problem.kind != AppendErrorKind::kReused)
    problem.fate = Fate::kUnknown;
  if (may_be_repeat && problem.code == Code::kTooManyRequests) problem.code = Code::kUnavailable;
  return with(problem.code, kProblemType, json_of(problem) + '\n', headers_for(problem));
}

Bytes Envelope::for_preflight() const {
  return bytes_of(head_of(Code::kNoContent, *this) +
                  "Access-Control-Allow-Methods: GET, HEAD, POST\r\n"
                  "Access-Control-Allow-Headers: Authorization, Content-Type, Idempotency-Key, "
                  "Last-Event-ID\r\nAccess-Control-Max-Age: 600\r\n\r\n");
}

// Without the second header, nginx holds events back until its buffer is full.
Bytes Envelope::for_events() const {
  return bytes_of(head_of(Code::kOk, {false, origin}) +
                  "Content-Type: text/event-stream\r\nX-Accel-Buffering: no\r\n" +
                  (knows_chunks ? "Transfer-Encoding: chunked\r\n\r\n" : "\r\n"));
}

Bytes Envelope::with_events(std::string_view events) const {
  if (!knows_chunks) return bytes_of(events);
  return bytes_of_all({std::format("{:x}\r\n", events.size()), events, "\r\n"});
}

// Without an id, the first event of a response would make a browser forget its position.
Bytes Envelope::with_last_event(const Problem& problem, const FeedPosition& position) const {
  Bytes bytes = with_events("id: " + to_string(position) +
                            "\nevent: problem\ndata: " + json_of(problem) + "\n\n");
  if (knows_chunks) bytes.append_range(bytes_of("0\r\n\r\n"));
  return bytes;
}

}  // namespace synod::http_detail
