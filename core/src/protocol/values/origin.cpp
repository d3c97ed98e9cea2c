#include <synod/origin.hpp>

#include <synod/fields.hpp>

namespace synod {

Payload encode(const OriginChange& change) { return to_payload(change); }

Entry entry_of(const OriginChange& change) {
  Entry entry;
  entry.kind = EntryKind::kOrigin;
  entry.payload = encode(change);
  return entry;
}

bool decode(const Payload& payload, OriginChange& change) {
  return from_bytes(payload.bytes(), change);
}

}  // namespace synod
