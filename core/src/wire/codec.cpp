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

void wire::write_records(std::span<const Record> records, std::size_t start, Bytes& out) {
  write_measured(out, start, [records](auto& sink) {
    for (const Record& record : records) {
      sink.u8(static_cast<std::uint8_t>(record.index()));
      std::visit([&sink](const auto& each) { FieldWriter(sink).put(each); }, record);
    }
  });
}

void encode_record(const Record& record, ByteWriter& out) {
  wire::write_records({&record, 1}, out.out().size(), out.out());
}

std::optional<Record> decode_record(ByteReader& in) {
  std::optional<Record> record(std::in_place);
  FieldReader(in).get(in.u8(), *record);
  if (!in.ok()) record.reset();
  return record;
}

}  // namespace synod
