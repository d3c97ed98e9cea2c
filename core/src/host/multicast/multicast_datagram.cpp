#include "host/multicast/multicast_datagram.hpp"

#include <memory>

#include <synod/checksum.hpp>
#include <synod/fields.hpp>
#include <synod/wire.hpp>

namespace synod::multicast_detail {
namespace {

constexpr std::uint32_t kDatagramMagic = 0x4d6e'7953;  // "SynM"
constexpr std::size_t kChecksumBytes = sizeof(std::uint32_t);

}  // namespace

void encode(const Datagram& datagram, Bytes& out) {
  out.clear();
  ByteWriter writer(out);
  writer.u32(kDatagramMagic);
  writer.u8(kOldestLiveFormat);
  writer.u64(datagram.name.value());
  FieldWriter fields(writer);
  fields.put(datagram.from);
  fields.put(datagram.process);
  fields.put(datagram.home);
  fields.put(datagram.to);
  fields.put(datagram.content);
  writer.u32(crc32c(out));
}

Reading decode(std::span<const std::byte> bytes, Datagram& datagram) {
  if (bytes.size() < kChecksumBytes) return Reading::kDamaged;
  const std::span<const std::byte> body = bytes.first(bytes.size() - kChecksumBytes);
  ByteReader in(body);
  if (in.u32() != kDatagramMagic || ByteReader(bytes.last(kChecksumBytes)).u32() != crc32c(body)) {
    return Reading::kDamaged;
  }
  if (!is_known_format(in.u8())) return Reading::kOtherVersion;
  datagram.name = ClusterId(in.u64());
  const std::shared_ptr<const void> no_owner(std::shared_ptr<const void>(), body.data());
  FieldReader fields(in, PayloadSource(no_owner, body));
  fields.get(datagram.from);
  fields.get(datagram.process);
  fields.get(datagram.home);
  fields.get(datagram.to);
  fields.get(datagram.content);
  const Part* const part = std::get_if<Part>(&datagram.content);
  const bool is_sound = in.done() && datagram.home.is_multicast() &&
                        datagram.to.size() <= kReceiversMax &&
                        (part == nullptr || (part->index < part->count && part->bytes.size() > 0));
  return is_sound ? Reading::kSound : Reading::kDamaged;
}

}  // namespace synod::multicast_detail
