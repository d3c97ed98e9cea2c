// The work of one request at its node: from JSON to the state's types, and back.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/asio_runtime.hpp>
#include <synod/http/detail/http_codec.hpp>

#include "host/job_pool.hpp"
#include "http/problem.hpp"
#include "http/response.hpp"
#include "http/route.hpp"
#include "requests/errand.hpp"

namespace synod::http_detail {

// What all requests of one port share.
struct Site {
  HttpOptions options;
  std::vector<Codec> codecs;
  std::size_t body_bytes_max = 0;
  std::weak_ptr<JobPool> translators;  // No job may own the pool that runs it.
};

// The port may run it several times, one after the other. If a run ends without an error, the
// report says what it has brought. Large values are translated on the site's own threads.
class Call final : public client_detail::Errand, public std::enable_shared_from_this<Call> {
 public:
  struct Order {
    Route route;
    Envelope envelope;
    Payload body;
    std::size_t answer_bytes_max = 0;  // Of a response's body.
    Strand port;
  };
  // With neither a problem nor a response, the run has only read the body, and another must follow.
  struct Report {
    std::optional<Problem> problem;
    Bytes response;         // For the feed, it has only the events.
    FeedPosition position;  // Of the answer to a query, or at the end of the events.
  };

  Call(std::shared_ptr<const Site> site, Order order);

  void run(ClientService& service, const CallerPtr& caller, Duration within,
           const QueryObserverPtr& observer, ClientService::Done done) override;
  [[nodiscard]] const Route& route() const { return order_.route; }
  [[nodiscard]] std::size_t body_bytes() const { return order_.body.size(); }
  [[nodiscard]] Report take_report() { return std::exchange(report_, {}); }

  // A run for the feed then waits for an entry. One for a query waits until the state is ready, and
  // brings no answer, as a WaitRequest does. Change it only between runs.
  bool waits = false;

 private:
  using Done = ClientService::Done;

  void append(ClientService& service, const CallerPtr& caller, Duration within, Done done);
  void ask(ClientService& service, const CallerPtr& caller, Duration within,
           const QueryObserverPtr& observer, Done done);
  void follow(ClientService& service, Duration within, const QueryObserverPtr& observer, Done done);
  void describe(const QueryObserverPtr& observer, Done done);
  // Does `work` for a value of this size, and then ends the run.
  void translate(std::size_t bytes, absl::AnyInvocable<void()> work, Done done);
  // Sets `operation_` and `value_`, or reports a problem.
  void read_body();
  // Every outcome and every answer becomes a response here.
  void respond_with(Payload value);
  void respond_with_events(const FeedPage<Payload>& page);
  void report_failure(std::string why);

  const std::shared_ptr<const Site> site_;
  const Order order_;
  const Codec* codec_ = nullptr;
  const Operation* operation_ = nullptr;  // One of `codec_`.
  std::optional<Payload> value_;          // The bytes of the body's value, by `codec_`.
  std::uint64_t body_hash_ = 0;           // Only with a key.
  Report report_;
};

}  // namespace synod::http_detail
