// One connection that speaks HTTP.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>

#include "client/port_protocol.hpp"
#include "http/call.hpp"
#include "http/request_reader.hpp"
#include "http/response.hpp"

namespace synod::http_detail {

// It works on one request at a time, and turns to the next one when the response has left. It goes
// on reading meanwhile, so the port notices a client that has gone. Its timer runs only while a
// request is incomplete or the connection is ending.
class HttpDialogue final : public client_detail::Dialogue,
                           public std::enable_shared_from_this<HttpDialogue> {
 public:
  HttpDialogue(std::shared_ptr<const Site> site, client_detail::Seat& seat);

  void on_bytes(std::span<const std::byte> bytes) override;
  [[nodiscard]] bool wants_bytes() override;
  [[nodiscard]] bool only_waits() const override { return call_ != nullptr && call_->waits; }
  void on_answer(absl::StatusOr<Payload> result,
                 const client_detail::ClientRouter::Postscript* postscript) override;
  void on_displaced(const std::string& why) override;
  void on_drained() override;

 private:
  enum class Phase : std::uint8_t {
    kReading,    // It waits for a request, or for the rest of one.
    kCalling,    // The node works on the request.
    kAnswering,  // The response is leaving.
    kStreaming,  // Events are leaving, and further ones follow.
    kEnding,     // The last response is leaving, or the client has yet to hang up.
  };

  void read();
  void serve(const HttpRequest& request);
  [[nodiscard]] std::optional<Problem> refusal_of_caller(const HttpRequest& request);
  void on_end_of_input();
  [[nodiscard]] std::shared_ptr<Call> call_for(Route route, Payload body) const;
  void submit(std::shared_ptr<Call> call, Duration within);
  // Returns false if the query has had its last answer.
  [[nodiscard]] bool pursue(const std::shared_ptr<Call>& query);
  [[nodiscard]] Duration time_left() const;
  void answer(const Route& route, Call::Report report);
  // It does nothing if they have begun.
  void begin_events(const Route& route);
  void refuse(const Problem& problem);
  // The port's answer to the current request, if one still comes, is ignored.
  void refuse_and_end(const Problem& problem);
  void respond(Bytes response);
  void start_timer();
  void on_time_out();

  std::shared_ptr<const Site> site_;
  client_detail::Seat& seat_;
  client_detail::ClientLink& link_;
  std::optional<RequestReader> reader_;  // Empty once the connection takes no more requests.
  Phase phase_ = Phase::kReading;
  Envelope envelope_;                               // For the current request.
  std::shared_ptr<Call> call_;                      // While the node works on it.
  std::chrono::steady_clock::time_point deadline_;  // Of the current request.
  std::optional<Route> feed_;                       // For the next call, once events have begun.
  std::optional<client_detail::Timer> timer_;
  bool has_continued_ = false;  // The current request has got "100 Continue".
};

// The envelope for the response to `request`.
[[nodiscard]] Envelope envelope_for(const HttpRequest& request, const HttpOptions& options);

}  // namespace synod::http_detail
