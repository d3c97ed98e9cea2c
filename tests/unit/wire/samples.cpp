#include "unit/wire/samples.hpp"

#include <synod/testing/filler.hpp>

#include "wire/codec.hpp"

namespace synod::testing {

Message random_message(Prng& prng, std::size_t kind) {
  Message message;
  Filler(prng).fill(message, kind);
  return message;
}

Record random_record(Prng& prng, std::size_t kind) {
  Record record;
  Filler(prng).fill(record, kind);
  return record;
}

Envelope random_envelope(Prng& prng) {
  return {ClusterId(prng.next()), NodeId(any_number(prng)), Incarnation(prng.next())};
}

std::vector<Message> sample_messages(std::size_t each) {
  Prng prng(1);
  std::vector<Message> samples;
  for (std::size_t i = 0; i < each * Message::kKinds; ++i) {
    samples.push_back(random_message(prng, i % Message::kKinds));
  }
  return samples;
}

std::vector<Record> sample_records(std::size_t each) {
  Prng prng(2);
  std::vector<Record> samples;
  for (std::size_t i = 0; i < each * Record::kKinds; ++i) {
    samples.push_back(random_record(prng, i % Record::kKinds));
  }
  return samples;
}

Bytes frame_of(const Envelope& envelope, const Message& message) {
  Bytes frame;
  encode_frame(envelope, message, frame);
  return frame;
}

Bytes body_of(const Message& message) {
  Bytes body;
  wire::write_body(message, 0, body);
  return body;
}

Bytes bytes_of(const Record& record) {
  Bytes bytes;
  ByteWriter out(bytes);
  encode_record(record, out);
  return bytes;
}

std::optional<Message> message_of(std::size_t kind, std::span<const std::byte> body) {
  std::optional<Message> message(std::in_place);
  const bool sound = wire::decode_body(static_cast<std::uint8_t>(kind), body,
                                       PayloadSource(nullptr, body), Limits{}, *message);
  return sound ? message : std::nullopt;
}

}  // namespace synod::testing
