#include "groups/journal/listing.hpp"

#include <utility>
#include <vector>

#include <synod/checksum.hpp>

namespace synod::groups::shared_format {
namespace {

std::optional<Moment> get_moment(ByteReader& in) {
  const Incarnation journal(in.u64());
  const journal_format::ChainLink link{in.varint(), in.u32()};
  const std::optional<Item> item = parse_item(Payload::copy_of(in.bytes(in.left())));
  const std::optional<JournalHeader> header = item.has_value() ? header_in(*item) : std::nullopt;
  if (!in.ok() || !header.has_value()) return std::nullopt;
  return Moment{journal, link, *header, item->number};
}

void get_writes(ByteReader& in, ListedGroup& group) {
  ItemLabel& first = group.first_write;
  first.group = group.creation.group;
  first.index = in.varint();
  if (first.index == 0) return;
  first.kind = in.boolean() ? ItemKind::kCheckpoint : ItemKind::kWrite;
  first.round = RoundNum(in.varint());
  group.last_index = in.varint();
  group.last_write_number = in.varint();
  group.small_snapshot = RoundNum(in.varint());
  group.facts.identity = Incarnation(in.u64());
  group.facts.genesis = Payload::copy_of(in.bytes(in.left()));
  group.facts.summary = journal_format::Summary::decode(in.bytes(in.left()));
}

void get_group(ByteReader& in, Listing& listing) {
  const ItemLabel creation{static_cast<ItemKind>(in.u8()), in.varint(), in.varint()};
  listing.groups.erase(creation.group);
  if (creation.kind == ItemKind::kRemoval) return;
  if (creation.kind != ItemKind::kCreation && creation.kind != ItemKind::kReplacement) in.fail();
  ListedGroup& group = listing.groups[creation.group];
  group.creation = creation;
  get_writes(in, group);
}

}  // namespace

const ListedGroup* Listing::group_of(const ItemLabel& item) const {
  const auto found = groups.find(item.group);
  const bool is_listed = found != groups.end() && found->second.creation.number <= item.number;
  return is_listed ? &found->second : nullptr;
}

void put_moment(const Moment& moment, ByteWriter& out) {
  out.u64(moment.journal.value());
  out.varint(moment.link.batch);
  out.u32(moment.link.checksum);
  out.bytes(make_item(moment.last_number, moment.header).bytes.bytes());
}

void put_group(std::uint64_t id, const StoredGroup* group, ByteWriter& out) {
  out.u8(static_cast<std::uint8_t>(group != nullptr ? group->creation.kind : ItemKind::kRemoval));
  out.varint(id);
  out.varint(group != nullptr ? group->creation.number : 0);
  if (group == nullptr) return;
  if (group->writes.empty()) return out.varint(0);
  const Item& first = group->writes.front();
  out.varint(first.index);
  out.boolean(first.kind == ItemKind::kCheckpoint);
  out.varint(first.round.value());
  out.varint(group->last_index);
  out.varint(group->writes.back().number);
  out.varint(group->small_snapshot.has_value() ? group->small_snapshot->round.value() : 0);
  const GroupFacts facts = group->present_facts();
  out.u64(facts.identity.value());
  out.bytes(facts.genesis.bytes());
  out.bytes(facts.summary.encode());
}

Bytes block_of(std::span<const std::byte> body, std::uint32_t& checksum) {
  checksum = crc32c(body, checksum);
  Bytes block;
  ByteWriter out(block);
  out.bytes(body);
  out.u32(checksum);
  return block;
}

std::optional<Listing> read_listing(std::span<const std::byte> file,
                                    absl::FunctionRef<bool(const Moment&)> is_known) {
  Listing listing;
  bool is_found = false;
  std::vector<ByteReader> changes;  // Since the last moment that is known.
  ByteReader blocks(file);
  for (std::uint32_t checksum = 0; blocks.left() > 0;) {
    const std::span<const std::byte> bytes = blocks.bytes(blocks.left());
    checksum = crc32c(bytes, checksum);
    if (blocks.u32() != checksum || !blocks.ok()) break;
    const std::optional<Moment> moment = get_moment(changes.emplace_back(bytes));
    if (!moment.has_value()) break;
    if (!is_known(*moment)) continue;
    for (ByteReader& in : std::exchange(changes, {})) {
      while (in.ok() && in.left() > 0) get_group(in, listing);
      if (!in.ok()) return std::nullopt;
    }
    listing.moment = *moment;
    is_found = true;
  }
  return is_found ? std::optional(std::move(listing)) : std::nullopt;
}

}  // namespace synod::groups::shared_format
