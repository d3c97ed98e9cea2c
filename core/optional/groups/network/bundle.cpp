#include "groups/network/bundle.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include <synod/fields.hpp>

#include "wire/frame.hpp"
#include "wire/sinks.hpp"

namespace synod::groups {
namespace {

// No mark, no echo, and one frame.
constexpr std::array kLoneHead = {std::byte{0}, std::byte{0}, std::byte{1}};

}  // namespace

std::optional<Bundle> read_bundle(const Payload& note) {
  constexpr std::size_t kFrameBytesMin = 2;  // A group, and a length.
  const std::size_t shared_from = std::max<std::size_t>(note.size() / 8 * 7, 16u << 10);
  ByteReader in(note.bytes());
  Bundle bundle{.mark = in.varint(), .echo = in.varint()};
  const std::size_t count = in.count(in.left(), kFrameBytesMin);
  bundle.frames.reserve(count);
  while (bundle.frames.size() < count && in.ok()) {
    const GroupId group(in.varint());
    const std::span<const std::byte> frame = in.bytes(in.left());
    const std::size_t offset = note.size() - in.left() - frame.size();
    bundle.frames.push_back({group, frame.size() < shared_from ? Payload::copy_of(frame)
                                                               : note.slice(offset, frame.size())});
  }
  return in.done() ? std::optional(std::move(bundle)) : std::nullopt;
}

// The head goes in front of the frame, so that the frame is not copied.
BundledFrame bundle_of(GroupId group, const Envelope& envelope, const Message& message) {
  constexpr std::size_t kRoom = kLoneHead.size() + 20;  // With two var-ints.
  const BlankPayload written = wire::frame_after(kRoom, envelope, message);
  const std::size_t frame_bytes = written.bytes.size() - kRoom;
  const auto put_head = [&](auto& sink) {
    sink.raw(kLoneHead);
    sink.varint(group.value());
    sink.varint(frame_bytes);
  };
  const std::size_t first = wire::write_at_end(written.bytes.first(kRoom), put_head);
  return {written.payload.slice(first, written.bytes.size() - first), frame_bytes};
}

void BundleWriter::add(const Payload& lone) {
  const std::span<const std::byte> frame = lone.bytes().subspan(kLoneHead.size());
  reserve(end_ + frame.size());
  Fill fill(&buffer_.bytes[end_]);
  fill.raw(frame);
  end_ = static_cast<std::size_t>(fill.at() - buffer_.bytes.data());
  ++frames_;
}

Payload BundleWriter::finish(std::uint64_t mark, std::uint64_t echo) {
  reserve(end_);
  const auto put_head = [&](auto& sink) {
    for (const std::uint64_t field : {mark, echo, frames_}) sink.varint(field);
  };
  const std::size_t first = wire::write_at_end(buffer_.bytes.first(kHeadBytesMax), put_head);
  frames_ = 0;
  last_end_ = std::exchange(end_, kHeadBytesMax);
  return std::exchange(buffer_, {}).payload.slice(first, last_end_ - first);
}

void BundleWriter::reserve(std::size_t bytes) {
  if (bytes <= buffer_.bytes.size()) return;
  const std::size_t expected = std::min(last_end_ + last_end_ / 8, kExpectedBytesMax);
  BlankPayload larger = blank_payload(std::max({bytes, 2 * buffer_.bytes.size(), expected}));
  if (!empty()) std::memcpy(larger.bytes.data(), buffer_.bytes.data(), end_);
  buffer_ = std::move(larger);
}

}  // namespace synod::groups
