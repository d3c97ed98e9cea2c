#include "protocol/snapshots/snapshot_codec.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/snapshot_loader.hpp>
#include <synod/fields.hpp>
#include <synod/hash.hpp>

#include "protocol/log/attempt_sum.hpp"

namespace synod::protocol {

bool add_section(Bytes& out, const std::function<bool(Bytes&)>& fill) {
  const std::size_t at = out.size();
  ByteWriter(out).u64(0);
  if (!fill(out)) {
    out.resize(at);
    return false;
  }
  const std::uint64_t length = out.size() - at - sizeof(length);
  for (std::size_t i = 0; i < sizeof(length); ++i) {
    out[at + i] = static_cast<std::byte>(length >> 8 * i);
  }
  return true;
}

void add_section(Bytes& out, std::span<const std::byte> section) {
  ByteWriter(out).u64(section.size());
  ByteWriter(out).raw(section);
}

namespace {

void append_snapshot_head(const SnapshotHead& head, Bytes& section) {
  ByteWriter writer(section);
  encode(head, writer);
  if (head.version != kUnnamedVersion) encode(head.version, writer);
  const Keys& keys = head.origins.keys();
  const bool names_attempts = head.attempts != 0 || !keys.is_unused();
  if (!head.voided.empty() || names_attempts) FieldWriter(writer).put(head.voided);
  if (names_attempts) writer.u64(head.attempts);
  if (!keys.is_unused()) section.reserve(section.size() + keys.bytes() + keys.bytes() / 64);
  for (const HeadRow& row : keys.rows()) {
    writer.u64(row.key);
    writer.bytes(row.value.bytes());
  }
}

}  // namespace

Bytes encode_head(const SnapshotHead& head) {
  Bytes section;
  append_snapshot_head(head, section);
  return section;
}

// The keys may be large, so the head is encoded in its place.
Bytes begin_snapshot(const SnapshotHead& head) {
  Bytes bytes = {std::byte{head.version.format}};
  (void)add_section(bytes, [&head](Bytes& out) {
    append_snapshot_head(head, out);
    return true;
  });
  return bytes;
}

std::optional<SnapshotHead> decode_head(RoundNum round, std::span<const std::byte> section) {
  ByteReader reader(section);
  SnapshotHead head;
  decode(reader, head);
  head.version = kUnnamedVersion;
  if (reader.left() > 0) {
    decode(reader, head.version);
    if (head.version == kUnnamedVersion) reader.fail();
  }
  if (reader.left() > 0) {
    FieldReader(reader).get(head.voided);
    const bool ascends =
        std::ranges::adjacent_find(head.voided, std::greater_equal()) == head.voided.end();
    const bool fits = head.voided.empty() ? reader.left() > 0 : head.voided.back() <= head.round;
    if (!ascends || !fits) reader.fail();
  }
  if (reader.left() > 0) {
    head.attempts = reader.u64();
    const bool has_keys = reader.left() > 0;
    if (head.attempts == 0 && !has_keys) reader.fail();
    if (head.version.format < (has_keys ? kEnvelopeFormat : kAttemptSumFormat)) reader.fail();
  }
  while (reader.ok() && reader.left() > 0) {
    const HeadRow row{reader.u64(), Payload::copy_of(reader.bytes(reader.left()))};
    if (!head.origins.keys().add_row(row)) reader.fail();
  }
  const bool sound =
      reader.done() && head.origins.is_sound() && head.membership.is_sound(head.round);
  if (!sound || head.round != round) return std::nullopt;
  return head;
}

std::optional<SnapshotHead> head_of(const Snapshot& snapshot) {
  std::span<const std::byte> bytes = snapshot.bytes;
  return decode_head(snapshot.round, SnapshotSections(bytes.size()).next(bytes).value_or(Bytes()));
}

bool is_end_of_stub(std::span<const std::byte> section) {
  return std::ranges::equal(section, kEndOfStub);
}

bool is_stub(const Snapshot& snapshot) {
  std::span<const std::byte> bytes = snapshot.bytes;
  SnapshotSections sections(bytes.size());
  const std::optional<Bytes> head = sections.next(bytes);
  return head.has_value() && snapshot.bytes.size() == size_of_stub(head->size()) &&
         is_end_of_stub(sections.next(bytes).value_or(Bytes()));
}

std::uint64_t checksum_of(std::span<const std::byte> bytes) {
  RunningFingerprint checksum;
  checksum.add(bytes);
  return checksum.value();
}

Bytes sealed(Bytes sections) {
  ByteWriter(sections).u64(checksum_of(sections));
  return sections;
}

bool is_sealed(std::span<const std::byte> snapshot) {
  if (snapshot.size() < kSealBytes) return false;
  return ByteReader(snapshot.last(kSealBytes)).u64() ==
         checksum_of(snapshot.first(snapshot.size() - kSealBytes));
}

SnapshotPtr with_head(const Snapshot& snapshot, const SnapshotHead& head) {
  std::span<const std::byte> state = snapshot.bytes;
  (void)SnapshotSections(state.size()).next(state);
  Bytes changed = begin_snapshot(head);
  ByteWriter(changed).raw(state.first(state.size() - kSealBytes));
  return std::make_shared<Snapshot>(Snapshot{head.round, sealed(std::move(changed))});
}

}  // namespace synod::protocol
