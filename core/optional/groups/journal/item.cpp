#include "groups/journal/item.hpp"

#include <utility>
#include <variant>

#include <synod/wire.hpp>

#include "wire/codec.hpp"
#include "wire/sinks.hpp"

namespace synod::groups::shared_format {
namespace {

constexpr std::uint8_t kSharedVersion = 1;
constexpr std::size_t kLabelBytesMax = 1 + 4 * 10;

template <class Sink>
void put_label(const ItemLabel& label, Sink& out) {
  out.u8(static_cast<std::uint8_t>(label.kind));
  for (const auto field : {label.group, label.number, label.index, label.round.value()}) {
    out.varint(field);
  }
}

template <class WriteBody>
Item build_item(const ItemLabel& label, const WriteBody& write_body) {
  Bytes bytes;
  bytes.reserve(256);
  ByteWriter out(bytes);
  put_label(label, out);
  const std::uint64_t body_at = bytes.size();
  write_body(out);
  // The item may stay in memory for long, so it gets no spare capacity.
  return {label, Payload::copy_of(bytes), body_at};
}

}  // namespace

Item make_item(const ItemLabel& label, std::span<const std::byte> body) {
  return build_item(label, [body](ByteWriter& out) { out.raw(body); });
}

EncodedWrite::EncodedWrite(const WriteBatch& batch)
    : bytes(wire::records_after(kLabelBytesMax, batch.records)),
      has_identity(!batch.records.empty() &&
                   std::get_if<IdentityRecord>(&batch.records.front()) != nullptr),
      checkpoint(batch.checkpoint ? std::optional(batch.checkpoint_round) : std::nullopt) {
  facts.add(batch.records, checkpoint);
}

// The label goes in front of the records, so that they are not copied.
Item make_item(const ItemLabel& label, EncodedWrite write) {
  const std::size_t first = wire::write_at_end(write.bytes.bytes.first(kLabelBytesMax),
                                               [&label](auto& sink) { put_label(label, sink); });
  const Payload whole = std::move(write.bytes.payload);
  return {label, whole.slice(first, whole.size() - first), kLabelBytesMax - first};
}

Item make_item(std::uint64_t number, const JournalHeader& header) {
  return build_item({.number = number}, [&header](ByteWriter& out) {
    out.u8(kSharedVersion);
    for (const auto field : {header.epoch, header.copied, header.doubted_at, header.crashed_at}) {
      out.varint(field);
    }
    out.boolean(header.has_lost_groups);
  });
}

std::optional<Item> parse_item(Payload bytes) {
  ByteReader in(bytes.bytes());
  const ItemLabel label{static_cast<ItemKind>(in.u8()), in.varint(), in.varint(), in.varint(),
                        RoundNum(in.varint())};
  if (!in.ok() || label.kind > ItemKind::kRemoval) return std::nullopt;
  const std::uint64_t body_at = bytes.size() - in.left();
  return Item{label, std::move(bytes), body_at};
}

std::optional<JournalHeader> header_in(const Item& item) {
  ByteReader in(item.bytes.bytes().subspan(item.body_at));
  if (in.u8() != kSharedVersion) return std::nullopt;
  const JournalHeader header{in.varint(), in.varint(), in.varint(), in.varint(), in.boolean()};
  return in.done() ? std::optional(header) : std::nullopt;
}

bool append_records(const Item& item, std::vector<Record>& records) {
  ByteReader in(item.bytes.bytes().subspan(item.body_at));
  while (in.left() > 0) {
    std::optional<Record> record = decode_record(in);
    if (!record.has_value()) return false;
    records.push_back(*std::move(record));
  }
  return true;
}

}  // namespace synod::groups::shared_format
