#include "wire/codec.hpp"

#include <synod/wire.hpp>

#include "wire/sinks.hpp"

namespace synod {

void wire::write_body(const Message& message, std::size_t start, Bytes& out) {
  std::visit(
      [&](const auto& each) {
        write_measured(out, start, [&each](auto& sink) { FieldWriter(sink).put(each); });
      },
      message);
}

bool wire::is_known_kind(std::uint8_t kind) { return kind < Message::kKinds; }

bool wire::decode_body(std::uint8_t kind, std::span<const std::byte> body, PayloadSource payloads,
                       const Limits& limits, Message& message) {
  ByteReader in(body);
  FieldReader(in, std::move(payloads),
              {.founders = limits.members_max, .vote_bytes = limits.vote_bytes_max})
      .get(kind, message);
  return in.done();
}

void encode_record(const Record& record, ByteWriter& out) {
  std::visit(
      [&](const auto& each) {
        wire::write_measured(out.out(), out.out().size(), [&](auto& sink) {
          sink.u8(static_cast<std::uint8_t>(record.index()));
          FieldWriter(sink).put(each);
        });
      },
      record);
}

std::optional<Record> decode_record(ByteReader& in) {
  std::optional<Record> record(std::in_place);
  FieldReader(in).get(in.u8(), *record);
  if (!in.ok()) record.reset();
  return record;
}

}  // namespace synod
