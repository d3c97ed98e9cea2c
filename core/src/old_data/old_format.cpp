#include "old_data/old_format.hpp"

#include <algorithm>
#include <limits>
#include <string_view>
#include <utility>

#include <synod/checksum.hpp>
#include <synod/hash.hpp>

#include "journal/migration_advice.hpp"

namespace synod::migrate {
namespace {

using journal_format::HeaderKind;
using journal_format::kHeaderBytes;

constexpr std::size_t kAnyCount = std::numeric_limits<std::size_t>::max();

// The first byte of a record.
enum OldRecordKind : std::uint8_t {
  kIdentity,
  kGenesis,
  kPromise,
  kAccepted,
  kCommitted,
  kCommitMark,
  kAdmission,
  kGenesisVote,
  kReplacement,
};

// `in` is at the start of `header`, and then at its first field.
HeaderKind check_header(std::span<const std::byte> header, std::string_view magic, ByteReader& in) {
  constexpr std::size_t kChecked = kHeaderBytes - sizeof(std::uint32_t);
  const bool is_sound =
      header.size() >= kHeaderBytes &&
      ByteReader(header.subspan(kChecked)).u32() == crc32c(header.first(kChecked));
  if (!is_sound || !std::ranges::equal(in.raw(magic.size()), std::as_bytes(std::span(magic)))) {
    return HeaderKind::kBad;
  }
  return in.u64() == journal_format::kVersionOf01 ? HeaderKind::kSound : HeaderKind::kOtherVersion;
}

journal_format::Owner read_owner(ByteReader& in) {
  return {.cluster = ClusterId(in.u64()), .node = NodeId(in.u64())};
}

CoordNum read_coord(ByteReader& in) {
  return {.counter = in.varint(),
          .proposer = NodeId(in.varint()),
          .incarnation = Incarnation(in.u64())};
}

old_data::OldId read_id(ByteReader& in) { return {.high = in.u64(), .low = in.u64()}; }

template <class Integer>
Integer read_small(ByteReader& in) {
  const std::uint64_t value = in.varint();
  if (value > std::numeric_limits<Integer>::max()) in.fail();
  return static_cast<Integer>(value);
}

GenesisMember read_founder(ByteReader& in) {
  constexpr std::size_t kAddressBytesMax = 256;
  Member member{.id = NodeId(in.varint())};
  const std::uint8_t roles = in.u8();
  if (roles > 7) in.fail();
  member.roles = {
      .propose = (roles & 1) != 0, .accept = (roles & 2) != 0, .learn = (roles & 4) != 0};
  member.weight = read_small<std::uint32_t>(in);
  member.address = in.text(kAddressBytesMax);
  return {.member = std::move(member), .incarnation = Incarnation(in.u64())};
}

OldGenesis read_genesis(ByteReader& in) {
  constexpr std::size_t kFoundersMax = 64;
  constexpr std::size_t kFounderBytesMin = 12;
  OldGenesis genesis;
  genesis.map.members.resize(in.count(kFoundersMax, kFounderBytesMin));
  for (GenesisMember& founder : genesis.map.members) founder = read_founder(in);
  genesis.map.policy = {.phase1 = in.varint(), .phase2 = in.varint()};
  genesis.remembered_rounds = in.varint();
  (void)in.boolean();  // Whether a quorum has founded the cluster.
  return genesis;
}

OldEntry read_entry(ByteReader& in) {
  constexpr std::uint8_t kHasTag = 0x10;
  constexpr std::uint8_t kHasLastRound = 0x20;
  const std::uint8_t head = in.u8();
  const auto kind = static_cast<EntryKind>(head & ~(kHasTag | kHasLastRound));
  if (kind > EntryKind::kReadmit) in.fail();
  return {.kind = kind,
          .id = read_id(in),
          .tag = (head & kHasTag) != 0 ? read_small<ComponentTag>(in) : ComponentTag{0},
          .last_round = (head & kHasLastRound) != 0 ? RoundNum(in.varint()) : RoundNum::max(),
          .payload = in.bytes(kAnyCount)};
}

// `in` reads `body`.
PlacedEntry read_placed(std::span<const std::byte> body, ByteReader& in) {
  PlacedEntry placed{.round = RoundNum(in.varint()), .coord = read_coord(in), .entry = {}};
  if (placed.round == RoundNum(0) || placed.round == RoundNum::max()) in.fail();
  const std::span<const std::byte> rest = body.last(in.left());
  const old_data::OldId id = read_entry(in).id;
  if (!in.ok()) return placed;
  placed.entry.id.number = std::max<std::uint64_t>(mix(id.high ^ mix(id.low)), 1);
  placed.entry.payload = Payload::copy_of(rest.first(rest.size() - in.left()));
  return placed;
}

}  // namespace

HeaderKind get_old(std::span<const std::byte> in, journal_format::SegmentHeader& header) {
  ByteReader fields(in);
  const HeaderKind kind = check_header(in, "SYNODSEG", fields);
  if (kind != HeaderKind::kSound) return kind;
  header = {.owner = read_owner(fields),
            .incarnation = Incarnation(fields.u64()),
            .sequence = fields.u64(),
            .first_batch = fields.u64(),
            .chain = fields.u32(),
            .file = {}};
  ByteReader file(in.subspan(kHeaderBytes));
  const bool has_file = check_header(in.subspan(kHeaderBytes), "SYNODFIL", file) == kind;
  return has_file ? kind : HeaderKind::kBad;
}

HeaderKind get_old(std::span<const std::byte> in, journal_format::Mark& mark) {
  ByteReader fields(in);
  const HeaderKind kind = check_header(in, "SYNODMRK", fields);
  mark = {.owner = read_owner(fields),
          .incarnation = Incarnation(fields.u64()),
          .number = fields.u64(),
          .segment = fields.u64(),
          .checksum = fields.u32()};
  return kind;
}

HeaderKind get_old(std::span<const std::byte> in, journal_format::SnapshotHeader& header) {
  ByteReader fields(in);
  const HeaderKind kind = check_header(in, "SYNODSNP", fields);
  header.owner = read_owner(fields);
  header.round = RoundNum(fields.u64());
  header.body_bytes = fields.u64();
  (void)fields.u64();
  header.body_checksum = fields.u32();
  return kind;
}

bool decode_old_batch(std::span<const std::byte> body, std::vector<Record>& records,
                      std::optional<OldGenesis>& genesis) {
  ByteReader in(body);
  while (in.ok() && in.left() > 0) {
    switch (in.u8()) {
      case kIdentity:
        records.emplace_back(IdentityRecord{Incarnation(in.u64())});
        break;
      case kGenesis:
        if (OldGenesis read = read_genesis(in); in.boolean()) genesis = std::move(read);
        break;
      case kPromise:
        records.emplace_back(PromiseRecord{read_coord(in)});
        break;
      case kAccepted:
        records.emplace_back(AcceptedRecord{read_placed(body, in)});
        break;
      case kCommitted:
        records.emplace_back(CommittedRecord{read_placed(body, in)});
        break;
      case kCommitMark:
        records.emplace_back(CommitMarkRecord{RoundNum(in.varint())});
        break;
      case kAdmission:
        records.emplace_back(AdmissionRecord{RoundNum(in.varint())});
        break;
      case kGenesisVote:
        (void)read_coord(in);
        (void)read_coord(in);
        if (in.boolean()) (void)read_genesis(in);
        break;
      case kReplacement:
        break;
      default:
        in.fail();
    }
  }
  return in.ok();
}

OldEntry carried_by(const Entry& carrier) {
  ByteReader in(carrier.payload.bytes());
  return in.left() > 0 ? read_entry(in) : OldEntry();
}

std::optional<Readmit> readmit_in(const OldEntry& entry) {
  ByteReader in(entry.payload);
  const Readmit readmit{.node = NodeId(in.varint()),
                        .expected = Incarnation(in.u64()),
                        .incarnation = Incarnation(in.u64())};
  if (entry.kind != EntryKind::kReadmit || !in.done()) return std::nullopt;
  return readmit;
}

std::optional<OldSnapshot> decode_old_snapshot(const Payload& body) {
  constexpr std::size_t kChangeBytesMin = 10;
  constexpr std::size_t kIdBytesMin = 17;
  ByteReader in(body.bytes());
  if (in.u8() != 1) return std::nullopt;
  OldSnapshot snapshot;
  snapshot.round = RoundNum(in.varint());
  (void)in.u64();  // The digest of the log.
  snapshot.genesis = read_genesis(in);
  snapshot.changes.resize(in.count(kAnyCount, kChangeBytesMin));
  for (protocol::IncarnationChange& change : snapshot.changes) {
    change = {.node = NodeId(in.varint()),
              .from = RoundNum(in.varint()),
              .incarnation = Incarnation(in.u64())};
  }
  snapshot.remembered_rounds = in.varint();
  snapshot.ids.resize(in.count(kAnyCount, kIdBytesMin));
  RoundNum last;
  for (old_data::RememberedId& remembered : snapshot.ids) {
    remembered = {.round = RoundNum(in.varint()), .id = read_id(in)};
    if (remembered.round <= std::exchange(last, remembered.round)) in.fail();
  }
  if (!in.ok() || last > snapshot.round || snapshot.round == RoundNum::max()) return std::nullopt;
  snapshot.state = body.slice(body.size() - in.left(), in.left());
  return snapshot;
}

}  // namespace synod::migrate
