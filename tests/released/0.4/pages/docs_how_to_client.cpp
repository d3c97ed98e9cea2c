#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_client_8 {
#line 8 "docs/how-to/client.md"
asio::awaitable<void> append_once(asio::io_context& io) {
  synod::ClientOptions options;
  options.nodes = {"10.0.0.1:7201", "10.0.0.2:7201", "10.0.0.3:7201"};
  options.cluster = "counter";  // As in NodeOptions::cluster.
  synod::Client<MyState> client(io, options);

  const MyEntry entry{5};
  const auto outcome = co_await client.async_append(entry, asio::use_awaitable);
  if (!outcome.ok()) std::cerr << outcome.status().message() << '\n';
  (void)co_await client.async_close(asio::use_awaitable);
}
}  // namespace
namespace docs_how_to_client_45 {
#line 45 "docs/how-to/client.md"
struct Stock {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  struct Query {
    std::int64_t wanted = 0;
    void serialize(auto& archive) { archive(wanted); }
  };

  Outcome apply(const synod::ApplyContext&, Entry change) { return left += change; }
  bool answer(const Query& query) const { return left >= query.wanted; }
  void serialize(auto& archive) { archive(left); }

  std::int64_t left = 0;
};
static_assert(synod::AnswersQueries<Stock>);
#line 74 "docs/how-to/client.md"
struct PatientStock : Stock {
  Outcome apply(const synod::ApplyContext& context, Entry change) {
    if (change > 0) context.notify("delivery");
    return left += change;
  }
  std::optional<synod::QueryTopic> waits_for(const Query& query) const {
    if (left >= query.wanted) return std::nullopt;
    return "delivery";
  }
};
}  // namespace
