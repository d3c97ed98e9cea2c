// Sinks for fields. The same code writes first to a Measure and then to a Fill, so the buffer has
// exactly the right size and needs no check at each byte.
#pragma once

#include <span>
#include <variant>

#include <synod/bytes.hpp>
#include <synod/detail/check.hpp>
#include <synod/fields.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>

#include "base/blank_payload.hpp"
#include "base/fill.hpp"

namespace synod::wire {

// Measures the output of `write(sink)`, and writes it to the room that `make_room(size)` returns.
template <class Write, class MakeRoom>
void write_into_room(const Write& write, const MakeRoom& make_room) {
  Measure measure;
  write(measure);
  std::byte* const room = make_room(measure.size());
  Fill fill(room);
  write(fill);
  SYNOD_CHECK(fill.at() == room + measure.size(), "what is written is what was measured");
}

// Writes the output of `write(sink)` so that it ends where `room` ends, and returns its offset.
// Requires: it fits.
template <class Write>
[[nodiscard]] std::size_t write_at_end(std::span<std::byte> room, const Write& write) {
  std::size_t first = 0;
  write_into_room(write, [&](std::size_t size) {
    first = room.size() - size;
    return room.data() + first;
  });
  return first;
}

// Replaces the bytes of `out` from `start` on by the output of `write(sink)`. Only what `out` gains
// is zeroed first.
template <class Write>
void write_measured(Bytes& out, std::size_t start, const Write& write) {
  write_into_room(write, [&](std::size_t size) {
    out.resize(start + size);
    return out.data() + start;
  });
}

// The same in a new payload, whose first `start` bytes stay undefined.
template <class Write>
[[nodiscard]] BlankPayload measured_payload(std::size_t start, const Write& write) {
  BlankPayload out;
  write_into_room(write, [&](std::size_t size) {
    out = blank_payload(start + size);
    return out.bytes.data() + start;
  });
  return out;
}

// Writes the fields of the kind that a message or a record holds.
template <class Variant, class Sink>
void put_fields_of(const Variant& held, Sink& sink) {
  std::visit([&sink](const auto& each) { FieldWriter<Sink>(sink).put(each); }, held);
}

// These two return a function that writes to any sink: a message's body, and records in a row.
[[nodiscard]] inline auto writer_of(const Message& message) {
  return [&message](auto& sink) { put_fields_of(message, sink); };
}
[[nodiscard]] inline auto writer_of(std::span<const Record> records) {
  return [records](auto& sink) {
    for (const Record& record : records) {
      sink.u8(static_cast<std::uint8_t>(record.index()));
      put_fields_of(record, sink);
    }
  };
}

}  // namespace synod::wire
