// The work of one request at its node: from JSON to the state's types, and back.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/http/detail/http_codec.hpp>

#include "http/problem.hpp"
#include "http/route.hpp"
#include "requests/errand.hpp"

namespace synod::http_detail {

// What all requests of one port share.
struct Site {
  HttpOptions options;
  std::vector<Codec> codecs;
  std::size_t body_bytes_max = 0;
};

// Its result is the body of the response. Only the node's strand uses it between run() and the
// result, except for abandon().
class Call final : public client_detail::Errand,
                   public QueryObserver,
                   public std::enable_shared_from_this<Call> {
 public:
  // What the port needs beside the result.
  struct Report {
    std::optional<Problem> problem;  // It replaces the error.
    Media media = Media::kJson;
    FeedPosition position;  // Of the answer to a query, or at the end of the events.
  };

  // A call for the feed that `waits` does so for an entry. One for a query waits until the state is
  // ready, and brings no answer, as a WaitRequest does.
  Call(std::shared_ptr<const Site> site, Route route, Payload body, bool waits);

  void run(ClientService& service, const CallerPtr& caller, Duration within,
           const QueryObserverPtr& observer, ClientService::Done done) override;
  // The client has gone. Any thread may call this.
  void abandon() { is_abandoned_ = true; }
  [[nodiscard]] const Route& route() const { return route_; }
  [[nodiscard]] const Payload& body() const { return body_; }  // Of a query.
  [[nodiscard]] bool waits() const { return waits_; }
  [[nodiscard]] const Report& report() const { return report_; }

  [[nodiscard]] bool on_enter() override { return !is_abandoned_; }
  void on_return() override {}
  [[nodiscard]] QueryWait waiting() const override { return QueryWait::kNever; }

 private:
  void append(ClientService& service, Duration within);
  void ask(ClientService& service, Duration within, const QueryObserverPtr& observer);
  void follow(ClientService& service, Duration within);
  // Returns the bytes of the body's value. If it returns none, it has refused the request.
  [[nodiscard]] std::optional<Payload> read_body(const Payload& body, FromJson from_json);
  void answer(ToJson to_json, absl::StatusOr<Payload> value);
  void answer_with_events(const FeedPage<Payload>& page);
  void refuse(Problem problem);

  std::shared_ptr<const Site> site_;
  Route route_;
  CallerPtr caller_;
  Payload body_;
  bool waits_;
  const Codec* codec_ = nullptr;
  ClientService::Done done_;
  Report report_;
  std::atomic<bool> is_abandoned_ = false;
};

}  // namespace synod::http_detail
