#include "store/server/transaction.hpp"

namespace store {

void Transaction::watch(Watch watch) {
  if (const auto old = watches_.find({watch.database, watch.key}); old != watches_.end()) {
    const bool was_lost = old->second.existed && old->second.since == 0;
    if (was_lost) old->second = std::move(watch);
    return;
  }
  const std::size_t bytes = watch_bytes_ + watch.key.size() + sizeof(watch);
  if (watches_.size() == kWatchesMax || bytes > kBatchBytesMax) {
    refusal_ = "EXECABORT Transaction discarded because it watches over 16384 keys or 4 MiB.";
    return;
  }
  watch_bytes_ = bytes;
  watches_.emplace(std::pair(watch.database, watch.key), watch);
}

void Transaction::open() {
  require(!is_open(), "ERR MULTI calls can not be nested");
  queue_.emplace().job.batch.is_transaction = true;
}

void Transaction::add(const Command* command, Text request) {
  require(watch_bytes_ + queue_->bytes + request.size() <= kRequestBytesMax,
          "ERR a transaction may have at most 65 MiB: split it, or use a pipeline without MULTI");
  queue_->add(command, request);
  if (watch_bytes_ + queue_->bytes > kBatchBytesMax) queue_->job.version = 1;
}

void Transaction::on_refused_request() {
  if (is_open()) refusal_ = "EXECABORT Transaction discarded because of previous errors.";
}

Draft Transaction::finish() {
  require(is_open(), "ERR EXEC without MULTI");
  Transaction ended = std::exchange(*this, {});
  require(ended.refusal_.empty(), ended.refusal_);
  for (auto& [key, each] : ended.watches_)
    ended.queue_->job.batch.watches.push_back(std::move(each));
  return *std::move(ended.queue_);
}

}  // namespace store
