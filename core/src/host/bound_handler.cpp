#include <synod/detail/bound_handler.hpp>

#include <typeinfo>
#include <utility>

#include "host/shared/quick_strand.hpp"

namespace synod {

asio::any_io_executor executor_of(asio::io_context& context) { return context.get_executor(); }
asio::any_io_executor kept_at_work(const asio::any_io_executor& executor) {
  return asio::prefer(executor, asio::execution::outstanding_work.tracked);
}

void post_to(const asio::any_io_executor& executor, absl::AnyInvocable<void()> work) {
  const Strand* const strand =
      executor.target_type() == typeid(Strand) ? executor.target<Strand>() : nullptr;
  strand != nullptr ? QuickStrand::post_once(*strand, std::move(work))
                    : asio::post(executor, std::move(work));
}

}  // namespace synod
