#include "client/query_announcer.hpp"

#include <utility>

#include <asio/post.hpp>

#include "requests/client_messages.hpp"

namespace synod::client_detail {

class QueryAnnouncer::Observer final : public QueryObserver {
 public:
  Observer(std::shared_ptr<QueryAnnouncer> announcer, std::uint64_t number)
      : announcer_(std::move(announcer)), number_(number) {}

  bool on_enter() override { return announcer_->enter(number_); }
  void on_return() override { announcer_->leave(number_); }
  [[nodiscard]] QueryWait waiting() const override { return QueryWait::kNever; }

 private:
  std::shared_ptr<QueryAnnouncer> announcer_;
  std::uint64_t number_;
};

QueryAnnouncer::QueryAnnouncer(const std::shared_ptr<ClientLink>& link, Strand strand)
    : link_(link), output_(link->output()), strand_(std::move(strand)) {}

QueryObserverPtr QueryAnnouncer::observe(std::uint64_t number, std::uint64_t part) {
  const std::lock_guard lock(mutex_);
  queries_.emplace_hint(queries_.end(), number, Query{part});
  return std::make_shared<Observer>(shared_from_this(), number);
}

void QueryAnnouncer::on_answer(std::uint64_t number, const absl::Status& result) {
  const std::lock_guard lock(mutex_);
  const auto query = queries_.find(number);
  if (query == queries_.end()) return;
  // The client takes an error for an announced query to mean that answer() still runs.
  if (!result.ok() && query->second.stage == Stage::kAnnounced) withdraw();
  const auto next = queries_.erase(query);
  if (next == queries_.end() || next->second.stage != Stage::kAnnounced) return;
  // If the answers to one notice share a packet, no network fault can separate them.
  if (const auto link = link_.lock()) link->gather();
}

bool QueryAnnouncer::enter(std::uint64_t number) {
  constexpr std::size_t kBatchMax = 64;
  const std::lock_guard lock(mutex_);
  const auto query = queries_.find(number);
  if (query == queries_.end() || !has_client_) return has_client_;
  if (query->second.stage == Stage::kUnannounced) {
    QueryNotice notice;
    for (auto each = query; each != queries_.end() && notice.numbers.size() < kBatchMax; ++each) {
      Query& later = each->second;
      if (later.stage != Stage::kUnannounced || later.part != query->second.part) continue;
      later.stage = Stage::kAnnounced;
      notice.numbers.push_back(each->first);
    }
    // A client that has hung up may have taken the queries to another node.
    has_client_ = output_->deposit(frame_of(notice));
    withdraw_soon();
  }
  if (has_client_) query->second.stage = Stage::kInAnswer;
  return has_client_;
}

void QueryAnnouncer::leave(std::uint64_t number) {
  const std::lock_guard lock(mutex_);
  const auto query = queries_.find(number);
  if (query == queries_.end()) return;
  query->second.stage = Stage::kAnnounced;
  withdraw_soon();
}

void QueryAnnouncer::withdraw_soon() {
  if (std::exchange(will_withdraw_, true)) return;
  asio::post(strand_, [self = shared_from_this()] {
    const std::lock_guard lock(self->mutex_);
    self->will_withdraw_ = false;
    self->withdraw();
  });
}

void QueryAnnouncer::withdraw() {
  QueryNotice notice{{}, true};
  for (auto& [number, query] : queries_) {
    if (query.stage != Stage::kAnnounced) continue;
    query.stage = Stage::kUnannounced;
    notice.numbers.push_back(number);
  }
  const auto link = link_.lock();
  if (link == nullptr || notice.numbers.empty()) return;
  link->gather();
  link->send(frame_of(notice));
}

}  // namespace synod::client_detail
