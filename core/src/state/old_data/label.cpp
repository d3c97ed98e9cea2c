#include <synod/detail/old_data/label.hpp>

namespace synod::old_data {
namespace {

constexpr std::uint32_t kLabelEnd = 0x3130'6469;  // "id01"

}  // namespace

Payload with_label(std::span<const std::byte> payload, const Label& label) {
  Bytes bytes;
  bytes.reserve(payload.size() + kLabelBytes);
  ByteWriter out(bytes);
  out.raw(payload);
  out.u64(label.id.high);
  out.u64(label.id.low);
  out.u64(label.last_round.value());
  out.u64(label.remembered_rounds);
  out.u32(kLabelEnd);
  return Payload::of(std::move(bytes));
}

std::optional<Labelled> split_label(std::span<const std::byte> bytes) {
  if (bytes.size() < kLabelBytes) return std::nullopt;
  ByteReader in(bytes.last(kLabelBytes));
  Label label;
  label.id.high = in.u64();
  label.id.low = in.u64();
  label.last_round = RoundNum(in.u64());
  label.remembered_rounds = in.u64();
  if (in.u32() != kLabelEnd) return std::nullopt;
  return Labelled{bytes.first(bytes.size() - kLabelBytes), label};
}

Bytes migrated_state(std::uint64_t remembered_rounds, std::span<const RememberedId> ids,
                     std::span<const std::byte> state) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u8(kFormatMigrated);
  out.varint(remembered_rounds);
  out.varint(ids.size());
  for (const RememberedId& each : ids) {
    out.varint(each.round.value());
    out.u64(each.id.high);
    out.u64(each.id.low);
  }
  out.raw(state);
  return bytes;
}

}  // namespace synod::old_data
