#include "host/shared/node_task.hpp"

#include <utility>

#include <synod/asio_runtime.hpp>

#include "host/shared/quick_strand.hpp"
#include "host/shared/run_queue.hpp"

namespace synod {

NodeTask::Way NodeTask::Way::to(Runtime& runtime) {
  if (auto* const own = dynamic_cast<AsioRuntime*>(&runtime))
    return {.strand = own->quick_strand()};
  return {.post = [&runtime](absl::AnyInvocable<void()> work) { runtime.post(std::move(work)); }};
}

NodeTask::NodeTask(Way way) : way_(std::move(way)) {
  if (way_.strand == nullptr) return;
  asio::io_context* const context = way_.strand->context();
  if (context != nullptr) queue_ = &asio::use_service<RunQueue>(*context);
}

void NodeTask::schedule() {
  if (queue_ != nullptr) return queue_->push(shared_from_this());
  post([self = shared_from_this()] { self->run(); });
}

void NodeTask::post(absl::AnyInvocable<void()> work) const {
  way_.strand != nullptr ? way_.strand->post(std::move(work)) : way_.post(std::move(work));
}

}  // namespace synod
