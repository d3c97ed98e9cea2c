#include "store/streams/stream.hpp"

namespace store {
namespace {

std::size_t weight_of(Text name, const ConsumerGroup& group) {
  return 256 + name.size() + group.weight();
}

Digest group_digest(Text name, const ConsumerGroup& group) {
  return mixed(text_digest(name), group.digest());
}

bool has_gap_from(const Stream& stream, StreamId id) {
  return stream.entries.size() > 0 && stream.highest_deleted != kLowestId &&
         stream.highest_deleted >= std::max(id, stream.first_id());
}

// The number of entries that were ever added, up to `id`. It is known only at the stream's ends.
std::optional<std::uint64_t> added_until(const Stream& stream, StreamId id) {
  if (stream.entries_added == 0) return 0;
  if (id > stream.last_id) return std::nullopt;
  if (id == stream.last_id || stream.entries.size() == 0) return stream.entries_added;
  if (id > stream.first_id() || has_gap_from(stream, kLowestId)) return std::nullopt;
  return stream.entries_added - stream.entries.size() + (id == stream.first_id());
}

}  // namespace

const ConsumerGroup* Stream::Groups::find(Text name) const {
  const auto found = all_.find(name);
  return found == all_.end() ? nullptr : &found->second;
}

void Stream::Groups::change(Text name, const std::function<void(ConsumerGroup&)>& change) {
  const auto [at, is_new] = all_.try_emplace(std::string(name));
  if (!is_new) {
    weight_ -= weight_of(name, at->second);
    digest_ -= group_digest(name, at->second);
  }
  change(at->second);
  weight_ += weight_of(name, at->second);
  digest_ += group_digest(name, at->second);
}

ConsumerGroup Stream::Groups::take(Text name) {
  const auto found = all_.find(name);
  weight_ -= weight_of(name, found->second);
  digest_ -= group_digest(name, found->second);
  return std::move(all_.extract(found).mapped());
}

Digest Stream::digest() const {
  return mixed(entries.digest(), groups.digest(), last_id.time, last_id.sequence,
               highest_deleted.time, highest_deleted.sequence, entries_added);
}

void Stream::advance(ConsumerGroup& group, StreamId id) const {
  const bool can_count = group.entries_read.has_value() && !has_gap_from(*this, id);
  group.entries_read = can_count ? *group.entries_read + 1 : added_until(*this, id);
  group.last_delivered = id;
}

std::optional<std::uint64_t> Stream::lag_of(const ConsumerGroup& group) const {
  if (entries_added == 0) return 0;
  std::optional<std::uint64_t> read = group.entries_read;
  if (!read.has_value() || has_gap_from(*this, group.last_delivered)) {
    read = added_until(*this, group.last_delivered);
  }
  return read.has_value() ? std::optional(entries_added - *read) : std::nullopt;
}

}  // namespace store
