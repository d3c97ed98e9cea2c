// What an entry carries beside its own bytes (docs/formats/wire.md).
#include <utility>

#include <synod/entry.hpp>

namespace synod {
namespace {

// A malformed envelope names no caller, and leaves no content.
Caller read_envelope(ByteReader& in) {
  const std::uint8_t kind = in.u8();
  const std::string_view user = in.text(in.left());
  if (kind > std::to_underlying(CallerKind::kClient)) in.fail();
  return in.ok() ? Caller{static_cast<CallerKind>(kind), std::string(user)} : Caller();
}

}  // namespace

CallerPtr anonymous_client() {
  static const Caller anonymous = Caller::client("");
  return {CallerPtr(), &anonymous};
}

std::size_t Entry::envelope_bytes() const {
  ByteReader in(payload.bytes());
  (void)read_envelope(in);
  return payload.size() - (in.ok() ? in.left() : 0);
}

Caller Entry::caller() const {
  ByteReader in(payload.bytes());
  return has_envelope ? read_envelope(in) : Caller();
}

void Entry::enclose(const Caller& from) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u8(std::to_underlying(from.kind));
  out.text(from.user);
  out.raw(content());
  payload = Payload::copy_of(bytes);
  has_envelope = true;
}

Payload Entry::shared_content() const {
  const std::size_t size = content().size();
  return payload.slice(payload.size() - size, size);
}

}  // namespace synod
