#include "client/waiting/waiting_room.hpp"

#include <utility>

namespace synod::client_detail {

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

}  // namespace synod::client_detail
