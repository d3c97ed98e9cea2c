#include "wire/codec.hpp"

#include <synod/wire.hpp>

#include "base/thread_buffers.hpp"
#include "wire/sinks.hpp"

namespace synod {
namespace {

constexpr std::size_t kProposeKind =
    place_in<protocol::Propose>(static_cast<const Message*>(nullptr));

}  // namespace

void wire::write_body(const Message& message, std::size_t start, Bytes& out) {
  write_measured(out, start, writer_of(message));
}

BlankPayload wire::body_after(std::size_t start, const Message& message) {
  return measured_payload(start, writer_of(message));
}

bool wire::is_known_kind(std::uint8_t kind) { return kind < Message::kKinds; }

bool wire::decode_body(std::uint8_t kind, std::span<const std::byte> body, PayloadSource payloads,
                       const Limits& limits, Message& message) {
  ByteReader in(body);
  FieldReader reader(in, std::move(payloads),
                     {.founders = limits.members_max, .vote_bytes = limits.vote_bytes_max});
  if (kind != kProposeKind) {
    reader.get(kind, message);
    return in.done();
  }
  // Most proposals carry commits, whose list a replica among many gives back to its thread.
  protocol::Propose& propose = message.emplace<protocol::Propose>();
  propose.commits = take_buffer<protocol::CommitRun>();
  reader.get(propose);
  return in.done();
}

BlankPayload wire::records_after(std::size_t start, std::span<const Record> records) {
  return measured_payload(start, writer_of(records));
}

void encode_record(const Record& record, ByteWriter& out) {
  wire::write_measured(out.out(), out.out().size(), wire::writer_of(std::span(&record, 1)));
}

std::optional<Record> decode_record(ByteReader& in) {
  std::optional<Record> record(std::in_place);
  FieldReader(in).get(in.u8(), *record);
  if (!in.ok()) record.reset();
  return record;
}

}  // namespace synod
