// What an entry carries beside its own bytes (docs/formats/wire.md).
#include <utility>

#include <synod/entry.hpp>

namespace synod {
namespace {

constexpr std::uint8_t kEnvelopeDateBit = 0x40;

struct EntryEnvelope {
  CallerKind kind = CallerKind::kUnknown;
  EntryKey key = {};
  std::string_view user = {};
};

// A malformed envelope names no caller, and leaves no content.
EntryEnvelope read_envelope(ByteReader& in) {
  EntryEnvelope read;
  std::uint8_t kind = in.u8();
  if ((kind & Entry::kKeyBit) != 0) {
    read.key = {in.u64(), in.u64(), in.u64(), in.u32(), (kind & kEnvelopeDateBit) != 0};
    kind = static_cast<std::uint8_t>(kind & ~(Entry::kKeyBit | kEnvelopeDateBit));
  }
  read.kind = static_cast<CallerKind>(kind);
  read.user = in.text(in.left());
  if (kind > std::to_underlying(CallerKind::kClient)) in.fail();
  return in.ok() ? read : EntryEnvelope();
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
  if (!has_envelope) return {};
  ByteReader in(payload.bytes());
  const EntryEnvelope read = read_envelope(in);
  return {read.kind, std::string(read.user)};
}

EntryKey Entry::key() const {
  ByteReader in(payload.bytes());
  return read_envelope(in).key;
}

void Entry::enclose(const Caller& from, const std::optional<EntryKey>& with) {
  constexpr std::size_t kFixedBytesMax = 32;
  Bytes bytes;
  bytes.reserve(kFixedBytesMax + from.user.size() + payload.size());
  ByteWriter out(bytes);
  const int flags = with.has_value() ? kKeyBit | (with->is_dated ? kEnvelopeDateBit : 0) : 0;
  out.u8(static_cast<std::uint8_t>(std::to_underlying(from.kind) | flags));
  if (with.has_value()) {
    for (const std::uint64_t word : {with->user, with->high, with->low}) out.u64(word);
    out.u32(with->request);
  }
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
