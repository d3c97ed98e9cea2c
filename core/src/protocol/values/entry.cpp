#include <synod/fields.hpp>

namespace synod {

Payload encode(const Readmit& readmit) { return to_payload(readmit); }
bool decode(const Payload& payload, Readmit& readmit) {
  return from_bytes(payload.bytes(), readmit);
}

Payload encode(const MembersChange& change) { return to_payload(change); }
bool decode(const Payload& payload, MembersChange& change) {
  return from_bytes(payload.bytes(), change);
}

Payload encode(const TimeStep& step) { return to_payload(step); }
bool decode(const Payload& payload, TimeStep& step) { return from_bytes(payload.bytes(), step); }

}  // namespace synod
