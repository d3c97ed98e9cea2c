#include "host/shared/node_task.hpp"

#include <utility>

#include "host/shared/node_strand.hpp"
#include "host/shared/run_queue.hpp"

namespace synod {

NodeTask::Way NodeTask::Way::to(Runtime& runtime) {
  if (std::shared_ptr<NodeStrand> strand = NodeStrand::of(runtime)) {
    return {.strand = std::move(strand)};
  }
  return {.post = [&runtime](absl::AnyInvocable<void()> work) { runtime.post(std::move(work)); }};
}

NodeTask::NodeTask(Way way, Prefetcher::Cause cause) : cause_(cause), way_(std::move(way)) {
  if (way_.strand == nullptr) return;
  prefetcher_ = &way_.strand->prefetcher;
  asio::io_context* const context = way_.strand->strand.context();
  if (context != nullptr) queue_ = &asio::use_service<RunQueue>(*context);
}

void NodeTask::schedule() {
  if (queue_ != nullptr) return queue_->push(shared_from_this());
  post([self = shared_from_this()] { self->run(); });
}

void NodeTask::post(absl::AnyInvocable<void()> work) const {
  way_.strand != nullptr ? way_.strand->strand.post(std::move(work)) : way_.post(std::move(work));
}

}  // namespace synod
