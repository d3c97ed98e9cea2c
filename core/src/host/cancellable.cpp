#include <synod/detail/cancellable.hpp>

#include <memory>
#include <utility>

#include <synod/detail/bound_handler.hpp>

namespace synod::cancellable_detail {

struct OnStrand {
  Cancellation cancellation;
  asio::any_io_executor strand;
};

Relay::Relay(const asio::any_io_executor& strand, CancellationPtr& made) {
  const auto target = std::make_shared<OnStrand>();
  target->strand = strand;
  target_ = target;
  made = CancellationPtr(target, &target->cancellation);
}

void Relay::operator()(asio::cancellation_type_t type) const {
  std::shared_ptr<OnStrand> target = target_.lock();
  if (target == nullptr || type == asio::cancellation_type::none) return;
  target->cancellation.request((type & asio::cancellation_type::terminal) !=
                               asio::cancellation_type::none);
  const asio::any_io_executor strand = target->strand;
  post_to(strand, [target = std::move(target)] { target->cancellation.notify(); });
}

}  // namespace synod::cancellable_detail
