#include "host/multicast_parts.hpp"

#include <algorithm>
#include <numeric>

namespace synod::multicast_detail {

std::vector<Part> Splitter::split(const Payload& frame, Timestamp now) {
  const std::uint64_t number = next_frame_++;
  if (frame.size() <= part_bytes_) return {Part{.frame = number, .bytes = frame}};
  kept_.push_back({number, frame, now});
  bytes_ += frame.size();
  while (bytes_ > bytes_max_ && kept_.size() > 1) {
    bytes_ -= kept_.front().frame.size();
    kept_.pop_front();
  }
  std::vector<std::uint32_t> first(kBurstPartsMax);
  std::iota(first.begin(), first.end(), 0);
  return burst(kept_.back(), first);
}

std::vector<Part> Splitter::answer(const Want& want, Timestamp now) {
  const auto kept = std::ranges::find(kept_, want.frame, &Kept::number);
  if (kept == kept_.end()) return {};
  kept->used_at = now;
  return burst(*kept, want.indexes);
}

void Splitter::forget_old(Timestamp now) {
  while (!kept_.empty() && now.since(kept_.front().used_at) > kKeptFor) {
    bytes_ -= kept_.front().frame.size();
    kept_.pop_front();
  }
}

std::vector<Part> Splitter::burst(const Kept& kept,
                                  const std::vector<std::uint32_t>& indexes) const {
  const std::size_t size = kept.frame.size();
  const auto count = static_cast<std::uint32_t>((size + part_bytes_ - 1) / part_bytes_);
  const std::size_t parts_max = std::min(kBurstPartsMax, kBurstBytesMax / part_bytes_);
  std::vector<Part> parts;
  for (const std::uint32_t index : indexes) {
    if (index >= count || parts.size() == parts_max) break;
    const std::size_t offset = index * part_bytes_;
    parts.push_back({kept.number, index, count, false,
                     kept.frame.slice(offset, std::min(part_bytes_, size - offset))});
  }
  if (!parts.empty()) parts.back().ends_burst = true;
  return parts;
}

std::optional<Payload> Joiner::add(NodeId from, const Part& part, bool may_ask, Timestamp now) {
  if (part.count == 1) return part.bytes;
  const Key key(from, part.frame);
  if (std::ranges::count(ended_, key) > 0) return std::nullopt;
  const auto frame = frames_.try_emplace(key, Unfinished{.count = part.count}).first;
  Unfinished& unfinished = frame->second;
  unfinished.may_ask = unfinished.may_ask || may_ask;
  if (part.count != unfinished.count || unfinished.parts.contains(part.index)) return std::nullopt;

  unfinished.parts.emplace(part.index, Payload::copy_of(part.bytes.bytes()));
  unfinished.bytes += part.bytes.size();
  bytes_ += part.bytes.size() + kPartOverhead;
  while (unfinished.parts.contains(unfinished.first_missing)) ++unfinished.first_missing;
  unfinished.grew_at = now;
  unfinished.attempts = 0;
  unfinished.ask_at = part.ends_burst ? now : now.after(kPatience);

  std::optional<Payload> whole;
  const bool is_too_long = unfinished.bytes > frame_bytes_max_;
  if (is_too_long) ++refused_;
  if (!is_too_long && unfinished.first_missing == unfinished.count) whole = joined(unfinished);
  if (is_too_long || whole.has_value()) end(frame);
  make_room();
  return whole;
}

std::vector<Joiner::Request> Joiner::take_requests(Timestamp now) {
  std::vector<Request> requests;
  for (auto frame = frames_.begin(); frame != frames_.end();) {
    auto& [key, unfinished] = *frame;
    const bool is_due = unfinished.ask_at <= now;
    if (is_due && ++unfinished.attempts > kAttemptsMax) {
      frame = end(frame);
      continue;
    }
    if (is_due) unfinished.ask_at = now.after(kPatience);
    if (is_due && unfinished.may_ask) {
      requests.push_back({key.first, missing_of(key.second, unfinished)});
    }
    ++frame;
  }
  return requests;
}

Timestamp Joiner::deadline() const {
  Timestamp deadline = Timestamp::max();
  for (const auto& [key, unfinished] : frames_) deadline = std::min(deadline, unfinished.ask_at);
  return deadline;
}

Want Joiner::missing_of(std::uint64_t frame, const Unfinished& unfinished) {
  Want want{.frame = frame};
  for (std::uint32_t index = unfinished.first_missing;
       index < unfinished.count && want.indexes.size() < kBurstPartsMax; ++index) {
    if (!unfinished.parts.contains(index)) want.indexes.push_back(index);
  }
  return want;
}

Payload Joiner::joined(const Unfinished& unfinished) {
  Bytes bytes;
  bytes.reserve(unfinished.bytes);
  for (const auto& [index, part] : unfinished.parts) ByteWriter(bytes).raw(part.bytes());
  return Payload::of(std::move(bytes));
}

Joiner::Frames::iterator Joiner::end(Frames::iterator frame) {
  bytes_ -= frame->second.bytes + kPartOverhead * frame->second.parts.size();
  if (ended_.size() == kFramesMax) ended_.pop_front();
  ended_.push_back(frame->first);
  return frames_.erase(frame);
}

void Joiner::make_room() {
  const auto grew_at = [](const auto& frame) { return frame.second.grew_at; };
  while (bytes_ > bytes_max_ || frames_.size() > kFramesMax) {
    end(std::ranges::min_element(frames_, {}, grew_at));
  }
}

}  // namespace synod::multicast_detail
