#include "broadcast/src/sequence.hpp"

#include <string_view>
#include <utility>

namespace broadcast {

Sequence::Outcome Sequence::apply(const synod::ApplyContext& context, const Batch& batch,
                                  Local& local) {
  const auto known = counts_.find(batch.session);
  const std::uint64_t count = known != counts_.end() ? known->second : 0;
  const std::uint64_t end = batch.end();
  if (batch.first > count || end <= count || !batch.lines.ends_with('\n')) return count;

  std::string_view news = batch.lines;
  for (std::uint64_t old = batch.first; old < count; ++old) news.remove_prefix(news.find('\n') + 1);
  restore({context.round.value(), std::string(news)});
  on_loaded(local);
  return counts_[batch.session] = end;
}

void Sequence::on_loaded(Local& local) const {
  while (local.deliver && local.deliveries < deliveries_.size()) {
    local.deliver(deliveries_[local.deliveries++]);
  }
}

// The sequence only grows, so its present length is all that a snapshot must remember.
std::function<std::optional<Delivery>()> Sequence::freeze() const {
  return [this, next = std::size_t{0}, end = deliveries_.size()]() mutable {
    return next < end ? std::optional(deliveries_[next++]) : std::nullopt;
  };
}

void Sequence::restore(Piece piece) { deliveries_.push_back(std::move(piece)); }

}  // namespace broadcast
