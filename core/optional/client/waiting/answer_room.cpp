#include "client/waiting/answer_room.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <asio/post.hpp>

namespace synod::client_detail {

void AnswerRoom::Account::change(std::size_t before, std::size_t after) {
  if (before == after) return;
  const auto more = static_cast<std::int64_t>(after - before);
  const std::int64_t earlier = bytes_.fetch_add(more);
  level_->counted += std::min(earlier + more, share_) - std::min(earlier, share_);
}

bool AnswerRoom::Account::has_room() const {
  return bytes_ < share_ && level_->counted / kShares < share_;
}

bool AnswerRoom::Account::is_small(std::size_t bytes) const {
  constexpr std::int64_t kSmallOfShare = 64;
  return std::cmp_less_equal(bytes, share_ / kSmallOfShare);
}

bool AnswerRoom::Account::may_try() const {
  return has_room() || (level_->stays_full && !has_tried_in_vain && is_small(bytes_));
}

// One request, from its arrival until its reply. Its node calls the observer's functions.
class AnswerRoom::Reading final : public QueryObserver {
 public:
  Reading(AccountPtr of, Request what, QueryObserverPtr announcer, Pass to,
          ClientRouter::Reply then)
      : account(std::move(of)),
        request(std::move(what)),
        pass(std::move(to)),
        reply(std::move(then)),
        announcer_(std::move(announcer)) {}

  bool on_enter() override {
    if (!account->is_open) return false;
    has_room_ = account->has_room();
    if (has_room_) account->has_tried_in_vain = false;
    lacks_room = !has_room_ && !account->may_try();
    return !lacks_room && (announcer_ == nullptr || announcer_->on_enter());
  }
  bool on_answered(std::size_t bytes) override {
    if (has_room_ || account->is_small(bytes)) {
      hold(bytes);
      return true;
    }
    lacks_room = account->has_tried_in_vain = true;
    return false;
  }
  void hold(std::size_t bytes) { account->change(held_.exchange(bytes), bytes); }
  void on_return() override {
    if (announcer_ != nullptr) announcer_->on_return();
  }
  [[nodiscard]] bool has_client() override { return account->is_open; }
  [[nodiscard]] QueryWait waiting() const override { return QueryWait::kNever; }
  // A read of a database may time out, and compute its answer later.
  ~Reading() override { hold(0); }
  Reading(const Reading&) = delete;
  Reading& operator=(const Reading&) = delete;

  const AccountPtr account;
  Request request;
  Pass pass;
  ClientRouter::Reply reply;
  std::optional<Timer::time_point> deadline;  // Once it has had to wait.
  std::atomic<bool> lacks_room = false;

 private:
  const QueryObserverPtr announcer_;
  bool has_room_ = false;              // When the node began to answer.
  std::atomic<std::size_t> held_ = 0;  // By the answer, on its way to the port.
};

AnswerRoom::AnswerRoom(Strand strand, std::size_t bytes_max, Port port)
    : strand_(std::move(strand)),
      share_(static_cast<std::int64_t>(std::max<std::size_t>(bytes_max / kShares, 1))),
      port_(std::move(port)) {}

void AnswerRoom::read(AccountPtr account, const Request& request, QueryObserverPtr announcer,
                      Pass pass, ClientRouter::Reply reply) {
  attempt(std::make_shared<Reading>(std::move(account), request, std::move(announcer),
                                    std::move(pass), std::move(reply)));
}

void AnswerRoom::attempt(const ReadingPtr& reading) {
  auto on_result = [weak = weak_from_this(), reading](absl::StatusOr<Payload> result,
                                                      const ClientRouter::Postscript* postscript) {
    const std::shared_ptr<AnswerRoom> self = weak.lock();
    if (!reading->lacks_room.exchange(false) || self == nullptr || self->is_closed_) {
      reading->reply(std::move(result), postscript);
      return reading->hold(0);  // The connection counts it now.
    }
    if (!reading->deadline.has_value())
      reading->deadline = Timer::clock_type::now() + reading->request.within;
    self->lines_[reading->account].push_back(reading);
    self->watch();
    // The room may have come free while the refusal was on its way from another strand.
    if (reading->account->has_room()) self->go_on();
  };
  reading->pass(reading->request, std::move(on_result), reading);
}

// The size of an answer is not known before it is computed. Each answer that finds room calls up
// two requests, so their number doubles until the room is full, and few come back in vain.
void AnswerRoom::go_on() {
  if (is_full()) return watch();
  if (lines_.empty() || std::exchange(to_call_, to_call_ + 2) > 0) return;
  asio::post(strand_,
             [self = shared_from_this()] { self->call_up(std::exchange(self->to_call_, 0)); });
}

void AnswerRoom::call_up(std::size_t count) {
  std::vector<ReadingPtr> called;
  for (std::size_t passed = 0; called.size() < count && passed < lines_.size();) {
    auto line = lines_.upper_bound(last_called_);
    if (line == lines_.end()) line = lines_.begin();
    last_called_ = line->first;
    passed = last_called_->may_try() ? 0 : passed + 1;
    if (passed > 0) continue;
    called.push_back(std::move(line->second.front()));
    line->second.pop_front();
    if (line->second.empty()) lines_.erase(line);
  }
  for (const ReadingPtr& reading : called) {
    const auto left = std::chrono::ceil<Duration>(*reading->deadline - Timer::clock_type::now());
    reading->request.within = std::max(left, Duration(1));  // Zero is the node's default.
    attempt(reading);
  }
}

void AnswerRoom::watch() {
  constexpr std::chrono::milliseconds kSweepPause(100);
  if (is_closed_ || timer_.has_value()) return;
  timer_.emplace(strand_, kSweepPause);
  timer_->async_wait([weak = weak_from_this()](const asio::error_code& /*error*/) {
    if (const auto self = weak.lock(); self != nullptr && !self->is_closed_) self->sweep();
  });
}

// It calls up all requests, because those that go_on() has called may be stuck at their nodes.
void AnswerRoom::sweep() {
  timer_.reset();
  while (is_full() && port_.close_stalled()) continue;
  level_->stays_full = is_full();
  std::vector<ReadingPtr> over;
  const Timer::time_point now = Timer::clock_type::now();
  for (auto& [account, line] : lines_) {
    const auto rest = std::ranges::stable_partition(line, [&](const ReadingPtr& reading) {
      return account->is_open && now < *reading->deadline;
    });
    over.append_range(rest);
    line.erase(rest.begin(), rest.end());
  }
  std::erase_if(lines_, [](const auto& each) { return each.second.empty(); });
  for (const ReadingPtr& reading : over) {
    reading->reply(reading->account->is_open ? port_.refusal() : absl::CancelledError(), nullptr);
  }
  call_up(SIZE_MAX);
  if (level_->stays_full || is_full() || !lines_.empty()) watch();
}

void AnswerRoom::close() {
  is_closed_ = true;
  lines_.clear();
  timer_.reset();
}

}  // namespace synod::client_detail
