#include "client/waiting/waiting_room.hpp"

#include <utility>

#include <synod/status.hpp>

namespace synod::client_detail {
namespace {

class ObserverWithoutWaiting final : public QueryObserver {
 public:
  bool on_enter() override { return true; }
  void on_return() override {}
  [[nodiscard]] QueryWait waiting() const override { return QueryWait::kNever; }
};

}  // namespace

class WaitingRoom::Seat final : public QueryObserver {
 public:
  Seat(const WaitingRoom& room, std::weak_ptr<const void> connection, std::size_t bytes)
      : total_(room.bytes_), connection_(std::move(connection)), bytes_(bytes) {
    *total_ += bytes_;
  }
  ~Seat() override { *total_ -= bytes_; }
  Seat(const Seat&) = delete;
  Seat& operator=(const Seat&) = delete;

  bool on_enter() override { return !connection_.expired(); }
  void on_return() override {}
  [[nodiscard]] QueryWait waiting() const override { return QueryWait::kForReadiness; }

 private:
  std::shared_ptr<std::atomic<std::size_t>> total_;
  std::weak_ptr<const void> connection_;
  std::size_t bytes_;
};

QueryObserverPtr WaitingRoom::admit(std::weak_ptr<const void> connection, std::size_t bytes) {
  if (*bytes_ >= bytes_max_) return nullptr;
  return std::make_shared<Seat>(*this, std::move(connection), bytes);
}

absl::Status WaitingRoom::refusal() {
  return to_status({.kind = AppendErrorKind::kOverloaded,
                    .fate = Fate::kDidNotHappen,
                    .detail = "the queries that wait exceed ClientPortOptions::busy_bytes_max"});
}

QueryObserverPtr observer_without_waiting() {
  static const QueryObserverPtr kShared = std::make_shared<ObserverWithoutWaiting>();
  return kShared;
}

}  // namespace synod::client_detail
