#include "host/tcp/tcp_parts.hpp"

#include <algorithm>
#include <type_traits>
#include <variant>

#include <synod/bytes.hpp>

namespace synod::tcp_detail {
namespace {

constexpr std::uint32_t kPartMagic = 0x506e'7953;  // "SynP".
constexpr std::size_t kKindOffset = 6;             // In the header of a frame.

// The number of a kind on the wire.
template <class Kind, std::size_t kPlace = 0>
constexpr std::size_t number_of_kind() {
  using Candidate = std::variant_alternative_t<kPlace, protocol::MessageKinds::List>;
  if constexpr (std::is_same_v<Kind, Candidate>) {
    return kPlace;
  } else {
    return number_of_kind<Kind, kPlace + 1>();
  }
}

template <class... Kinds>
bool is_any_kind_of(const Message& message) {
  return ((message.index() == number_of_kind<Kinds>()) || ...);
}

std::optional<Cargo> cargo_of_kind(std::size_t kind) {
  switch (kind) {
    case number_of_kind<protocol::Propose>():
      return Cargo::kProposal;
    case number_of_kind<protocol::Commit>():
      return Cargo::kCommit;
    case number_of_kind<protocol::Promise>():
      return Cargo::kPromise;
    case number_of_kind<protocol::Entries>():
      return Cargo::kFetched;
    case number_of_kind<protocol::Note>():
      return Cargo::kNote;
    default:
      return std::nullopt;
  }
}

}  // namespace

PartHead encode_part_head(std::size_t bytes) {
  const std::uint64_t both = (std::uint64_t{bytes} << 32U) | kPartMagic;
  PartHead head = {};
  for (std::size_t i = 0; i < head.size(); ++i) head[i] = static_cast<std::byte>(both >> (8 * i));
  return head;
}

bool starts_as_part(std::span<const std::byte> bytes) {
  return bytes.size() >= sizeof(kPartMagic) && ByteReader(bytes).u32() == kPartMagic;
}

std::uint32_t decode_part_head(std::span<const std::byte> head) {
  return ByteReader(head.subspan(sizeof(kPartMagic))).u32();
}

std::uint64_t make_session(std::uint64_t random, bool wants_parts) {
  if (wants_parts) return (random << 32U) | kPartMagic;
  return (random & ~std::uint64_t{3}) | 2U;  // Neither 0 nor marked.
}

bool wants_parts(std::uint64_t session) {
  return static_cast<std::uint32_t>(session) == kPartMagic;
}

bool is_urgent(const Message& message) {
  if (const auto* const promise = std::get_if<protocol::Promise>(&message)) {
    return promise->pages == 1;
  }
  return is_any_kind_of<protocol::Beat, protocol::Echo, protocol::Acceptance, protocol::Rejection,
                        protocol::Abstention, protocol::Conflict, protocol::ReadQuery,
                        protocol::ReadAnswer, protocol::LeaseRequest, protocol::LeaseGrant,
                        protocol::TimeQuery, protocol::TimeAnswer>(message);
}

std::optional<Cargo> cargo_of(const Message& message) { return cargo_of_kind(message.index()); }

std::optional<Cargo> cargo_of_frame(std::span<const std::byte> frame) {
  if (frame.size() <= kKindOffset) return std::nullopt;
  return cargo_of_kind(std::to_integer<std::size_t>(frame[kKindOffset]));
}

}  // namespace synod::tcp_detail
