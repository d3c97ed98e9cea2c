#include "host/multicast/multicast_parts.hpp"

#include <algorithm>
#include <numeric>

namespace synod::multicast_detail {

// --- The sender ----------------------------------------------------------------------------------

std::vector<Part> Splitter::split(const Payload& frame, Timestamp now) {
  const std::uint64_t number = next_frame_++;
  if (frame.size() <= part_bytes_) return {Part{.frame = number, .bytes = frame}};
  const bool is_busy = now < period_ends_at_ && bytes_in_period_ >= kBusyBytes;
  std::vector<std::uint32_t> first(is_busy ? 1 : kBurstPartsMax);
  std::iota(first.begin(), first.end(), 0);
  std::vector<Part> parts = burst(number, frame, first, now);
  kept_[number] = {frame, now, static_cast<std::uint32_t>(parts.size())};
  bytes_ += frame.size();
  while (bytes_ > bytes_max_ && kept_.size() > 1) drop_oldest();
  return parts;
}

// The receivers in a group ask for the same parts at about the same time, and each gets all
// answers.
std::optional<std::vector<Part>> Splitter::answer(const Want& want, const Group& group,
                                                  Timestamp now) {
  const auto found = kept_.find(want.frame);
  if (found == kept_.end()) return std::nullopt;
  asked_at_ = now;
  Kept& kept = found->second;
  if (kept.unsent_from.size() > kGroupsMax) kept.unsent_from.clear();
  std::uint32_t& unsent_from = kept.unsent_from.try_emplace(group, kept.first_burst).first->second;
  std::vector<std::uint32_t> indexes = want.indexes;
  std::erase_if(indexes,
                [&](auto index) { return index >= want.unseen_from && index < unsent_from; });
  // The receiver asks again when those parts have arrived.
  if (indexes.size() < want.indexes.size()) {
    std::erase_if(indexes, [&](auto index) { return index >= unsent_from; });
  }
  std::vector<Part> parts = burst(want.frame, kept.frame, indexes, now);
  if (!parts.empty()) unsent_from = std::max(unsent_from, parts.back().index + 1);
  return parts;
}

void Splitter::forget_old(Timestamp now) {
  while (!kept_.empty() &&
         now.since(std::max(kept_.begin()->second.sent_at, asked_at_)) > kKeptFor) {
    drop_oldest();
  }
}

void Splitter::drop_oldest() { bytes_ -= kept_.extract(kept_.begin()).mapped().frame.size(); }

std::vector<Part> Splitter::burst(std::uint64_t number, const Payload& frame,
                                  const std::vector<std::uint32_t>& indexes, Timestamp now) {
  if (now >= period_ends_at_) {
    period_ends_at_ = now.after(kPeriod);
    bytes_in_period_ = 0;
  }
  const auto count = static_cast<std::uint32_t>((frame.size() + part_bytes_ - 1) / part_bytes_);
  const std::size_t parts_max = std::min(kBurstPartsMax, kBurstBytesMax / part_bytes_);
  std::vector<Part> parts;
  for (const std::uint32_t index : indexes) {
    if (index >= count || parts.size() == parts_max) break;
    const std::size_t offset = index * part_bytes_;
    const std::size_t size = std::min(part_bytes_, frame.size() - offset);
    parts.push_back({number, index, count, false, frame.slice(offset, size)});
    bytes_in_period_ += size;
  }
  if (!parts.empty()) parts.back().ends_burst = true;
  return parts;
}

// --- The receiver --------------------------------------------------------------------------------

void Joiner::add(const Datagram& datagram, Interest interest, Timestamp now) {
  const Sender sender(datagram.from, datagram.process);
  if (const Gone* const gone = std::get_if<Gone>(&datagram.content)) {
    Frame* const frame = find(sender, gone->frame);
    if (frame == nullptr || frame->first_missing == frame->count) return;
    frame->is_given_up = true;
    return advance(queues_.find(sender), now);
  }
  const Part& part = std::get<Part>(datagram.content);
  Frame* frame = find(sender, part.frame);
  if (frame == nullptr) {
    if (interest == Interest::kNone) return;
    if (part.count == 1 && !queues_.contains(sender)) return ready_.push_back(datagram);
    if (part.count > 1 && has_ended(sender, part.frame)) return;
    frame = &queues_[sender].frames[part.frame];
    *frame = {.head = datagram, .count = part.count};
    frame->head.content = Part{.frame = part.frame};
  }
  frame->is_own = frame->is_own || interest == Interest::kOwn;
  if (!store(part, *frame)) return;

  const auto queue = queues_.find(sender);
  if (frame == &queue->second.frames.begin()->second) {
    queue->second.grew_at = now;
    queue->second.attempts = 0;
    queue->second.ask_at = part.ends_burst ? now : now.after(kPatience);
  }
  advance(queue, now);
  make_room();
}

std::vector<Joiner::Request> Joiner::take_requests(Timestamp now) {
  std::vector<Request> requests;
  for (auto next = queues_.begin(); next != queues_.end();) {
    const auto at = next++;
    Queue& queue = at->second;
    if (queue.ask_at > now) continue;
    auto& [number, frame] = *queue.frames.begin();
    if (queue.attempts == kAttemptsMax) {
      frame.is_given_up = true;
      advance(at, now);
      continue;
    }
    const bool is_probe = queue.attempts++ > 0 || queue.ask_at > queue.grew_at;
    if (frame.is_own) requests.push_back({at->first.first, missing_of(number, frame, is_probe)});
    queue.ask_at = now.after(kPatience * (1 + queue.attempts / 2));
  }
  return requests;
}

Timestamp Joiner::deadline() const {
  Timestamp deadline = Timestamp::max();
  for (const auto& [sender, queue] : queues_) deadline = std::min(deadline, queue.ask_at);
  return deadline;
}

Joiner::Frame* Joiner::find(const Sender& sender, std::uint64_t number) {
  const auto queue = queues_.find(sender);
  if (queue == queues_.end()) return nullptr;
  const auto frame = queue->second.frames.find(number);
  return frame != queue->second.frames.end() ? &frame->second : nullptr;
}

bool Joiner::has_ended(const Sender& sender, std::uint64_t number) const {
  const auto last = ended_.find(sender);
  return last != ended_.end() && number <= last->second;
}

// Whether the part is new.
bool Joiner::store(const Part& part, Frame& frame) {
  if (part.count != frame.count || frame.is_given_up || frame.parts.contains(part.index))
    return false;
  frame.parts.emplace(part.index, Payload::copy_of(part.bytes.bytes()));
  frame.bytes += part.bytes.size();
  bytes_ += part.bytes.size() + kPartOverhead;
  while (frame.parts.contains(frame.first_missing)) ++frame.first_missing;
  frame.is_given_up = frame.bytes > frame_bytes_max_;
  has_refused_ = has_refused_ || frame.is_given_up;
  return true;
}

Want Joiner::missing_of(std::uint64_t number, const Frame& frame, bool is_probe) {
  Want want{.frame = number,
            .unseen_from = is_probe ? frame.count : frame.parts.rbegin()->first + 1};
  const std::size_t wanted = is_probe ? 1 : kBurstPartsMax;
  for (std::uint32_t index = frame.first_missing;
       index < frame.count && want.indexes.size() < wanted; ++index) {
    if (!frame.parts.contains(index)) want.indexes.push_back(index);
  }
  return want;
}

// Passes on the frames at the front that are finished, and turns to the next one.
void Joiner::advance(Queues::iterator queue, Timestamp now) {
  for (auto& frames = queue->second.frames; !frames.empty(); end_first(queue)) {
    Frame& frame = frames.begin()->second;
    if (!frame.is_given_up && frame.first_missing < frame.count) return;
    queue->second.grew_at = queue->second.ask_at = now;
    queue->second.attempts = 0;
    if (frame.is_given_up) continue;
    Bytes bytes;
    bytes.reserve(frame.bytes);
    for (const auto& [index, part] : frame.parts) ByteWriter(bytes).raw(part.bytes());
    std::get<Part>(frame.head.content).bytes = Payload::of(std::move(bytes));
    ready_.push_back(std::move(frame.head));
  }
  queues_.erase(queue);
}

void Joiner::end_first(Queues::iterator queue) {
  const auto first = queue->second.frames.extract(queue->second.frames.begin());
  bytes_ -= first.mapped().bytes + kPartOverhead * first.mapped().parts.size();
  if (first.mapped().count == 1) return;
  if (ended_.size() >= 16 * kSendersMax) ended_.clear();
  ended_[queue->first] = first.key();
}

void Joiner::make_room() {
  const auto grew_at = [](const auto& queue) { return queue.second.grew_at; };
  while (bytes_ > bytes_max_ || queues_.size() > kSendersMax) {
    const auto stalest = std::ranges::min_element(queues_, {}, grew_at);
    while (!stalest->second.frames.empty()) end_first(stalest);
    queues_.erase(stalest);
  }
}

}  // namespace synod::multicast_detail
