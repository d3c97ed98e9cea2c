#include <synod/fields.hpp>

#include "protocol/values/head_pattern.hpp"
#include "protocol/values/packed_entries.hpp"

namespace synod {
namespace {

// Named by voters and decorations, of which a node has a few.
constexpr std::size_t kVoteSectionsMax = 64;

}  // namespace

void PayloadSource::copy_body() { shared_ = Payload::copy_of(body_); }

void FieldReader::get(Duration& age) {
  const std::uint64_t value = in_.varint();
  // The largest age is the one that means never, and has a form of its own.
  if (value > static_cast<std::uint64_t>(Duration::max().count())) in_.fail();
  const bool never = value == 0 || !in_.ok();
  age = never ? Duration::max() : Duration(static_cast<std::int64_t>(value - 1));
}

[[gnu::noinline]] void FieldReader::get_another(OriginId& origin) {
  get(origin.round);
  get(origin.key);
  last_.assign(origin);
}

void FieldReader::get(PrefixedText& text) {
  text = {};
  if (ByteReader(in_).u8() != 0) return;
  (void)in_.u8();
  text.bytes = Payload::copy_of(bytes_of_field());
  if (text.bytes.size() == 0) in_.fail();
}

void FieldReader::get_head(Entry& entry) {
  const std::uint8_t head = in_.u8();
  const std::uint8_t kind = head & kEntryKindBits;
  const bool tagged = (head & kEntryTagBit) != 0;
  const bool settles = (head & kEntrySettlesBit) != 0;
  const int known = kEntryKindBits | kEntryTagBit | kEntrySettlesBit | kEntryEnvelopeBit;
  if (kind > static_cast<std::uint8_t>(EntryKind::kMembers) || (head & ~known) != 0) in_.fail();
  if (!in_.ok()) return;

  entry.kind = static_cast<EntryKind>(kind);
  entry.has_envelope = (head & kEntryEnvelopeBit) != 0;
  get(entry.id);
  entry.tag = 0;
  entry.released_below = 0;
  // An optional field that is present must not be zero, or an entry would have two encodings.
  if (tagged) get(entry.tag);
  if (settles) get(entry.released_below);
  if (tagged != (entry.tag != 0) || settles != (entry.released_below != 0)) in_.fail();
}

void FieldReader::get(Entry& entry) {
  get_head(entry);
  if (in_.ok()) get(entry.payload);
}

[[gnu::flatten]] void FieldReader::get(EntryRun& entries) {
  // A lone entry needs no vector.
  if (ByteReader(in_).u8() == 1) {
    Entry lone;
    (void)in_.u8();
    get(lone);
    if (in_.ok()) entries = std::move(lone);
    return;
  }
  // Entries of the least size have no payloads, for which a packed run would keep the input.
  const bool are_bare = ByteReader(in_).varint() > spare() / (bytes_min<Entry>() + 1);
  if (!payloads_.copies_ && !are_bare) return get_packed(entries);
  std::vector<Entry> read;
  get(read);
  // A run gives back spare room, which takes a second vector. After a failure, there may be much.
  if (in_.ok()) entries = std::move(read);
}

// Each entry has exactly one encoding, so the input serves as that of the run.
[[gnu::noinline]] void FieldReader::get_packed(EntryRun& entries) {
  entries = {};
  const std::size_t count = in_.count(spare() / bytes_min<Entry>(), bytes_min<Entry>());
  if (count == 0) return;
  const Payload& body = payloads_.shared();
  const auto read = std::make_shared<PackedEntries>(body, count);
  HeadPattern pattern(Entry{});
  for (std::size_t place = 0; place < count; ++place) {
    std::uint64_t number = 0;
    if (pattern.is_next(in_)) {
      number = pattern.read(in_);
    } else {
      Entry head;
      get_head(head);
      pattern.assign(head);
      number = head.id.number;
    }
    const std::span<const std::byte> payload = bytes_of_field();
    if (!in_.ok()) return;
    read->add(pattern.head(), number,
              body.bytes().subspan(payloads_.offset_of(payload), payload.size()));
  }
  entries = PackedEntries::run_of(read);
}

void FieldReader::get(GenesisMap& map) {
  map = {.members = {}, .policy = {}, .version = kUnnamedVersion};
  get(map.members);
  get(map.policy);
  get(map.origins_max);
  const std::uint8_t bits = in_.u8();
  const bool names_version = (bits & kMapVersionBit) != 0;
  if ((bits & kMapSurvivorBit) != 0) get(map.survivor.emplace());
  if (names_version) get(map.version);
  map.window_grows = (bits & kMapWindowBit) != 0;
  if (bits > (kMapSurvivorBit | kMapVersionBit | kMapWindowBit) ||
      names_version == (map.version == kUnnamedVersion))
    in_.fail();
  if (map.members.size() > limits_.founders) in_.fail();
}

void FieldReader::get(VoteSections& sections) {
  sections.clear();
  if (ByteReader(in_).u8() == 0) return (void)in_.u8();  // Most votes have none.
  std::size_t room = limits_.vote_bytes;
  bool full = false;
  const std::size_t count = in_.count(spare() / bytes_min<VoteSection>(), bytes_min<VoteSection>());
  const std::size_t kept = std::min({count, kVoteSectionsMax, limits_.vote_sections});
  limits_.vote_sections -= kept;
  sections.reserve(kept);
  for (std::size_t i = 0; i < count && in_.ok(); ++i) {
    const std::string_view name = in_.text(in_.left());
    const std::span<const std::byte> bytes = in_.bytes(in_.left());
    full = full || sections.size() == kept || name.size() + bytes.size() > room;
    if (full || !in_.ok()) continue;
    room -= name.size() + bytes.size();
    sections.push_back({std::string(name), payloads_.take(bytes)});
  }
}

}  // namespace synod
