#include "groups/journal/group_facts.hpp"

#include <variant>

#include <synod/wire.hpp>

namespace synod::groups::shared_format {

void GroupFacts::add(std::span<const Record> records, std::optional<RoundNum> checkpoint) {
  summary.add(1, checkpoint, records);
  for (const Record& record : records) {
    if (const auto* const own = std::get_if<IdentityRecord>(&record)) identity = own->incarnation;
    if (std::get_if<GenesisRecord>(&record) == nullptr) continue;
    Bytes bytes;
    ByteWriter out(bytes);
    encode_record(record, out);
    genesis = Payload::copy_of(bytes);
  }
}

void GroupFacts::add(const GroupFacts& later) {
  if (later.identity != Incarnation()) identity = later.identity;
  if (later.genesis.size() > 0) genesis = later.genesis;
  summary.add(later.summary);
}

}  // namespace synod::groups::shared_format
