#include "protocol/snapshot_codec.hpp"

#include <synod/fields.hpp>

namespace synod {

namespace {
constexpr std::uint8_t kSnapshotVersion = 4;
}  // namespace

void encode_snapshot_head(const SnapshotContent& content, const Origins& origins, Bytes& out) {
  ByteWriter writer(out);
  writer.u8(kSnapshotVersion);
  encode(content, writer);
  encode(origins, writer);
}

std::optional<SnapshotContent> decode_snapshot(const Snapshot& snapshot) {
  ByteReader reader(snapshot.bytes);
  SnapshotContent content;
  if (reader.u8() != kSnapshotVersion) return std::nullopt;
  decode(reader, content);
  decode(reader, content.origins);
  const bool sound = reader.ok() && content.origins.is_sound() &&
                     content.membership.is_sound(content.round);
  if (!sound || content.round != snapshot.round) return std::nullopt;
  content.state = reader.raw(reader.left());
  return content;
}

}  // namespace synod
