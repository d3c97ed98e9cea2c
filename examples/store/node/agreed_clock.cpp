#include "store/node/agreed_clock.hpp"

#include <synod/fields.hpp>

namespace store {
namespace {

constexpr Time kTolerance = 1000;
constexpr Time kRoundingMax = 5;
constexpr Time kSilenceMax = 5000;
constexpr Time kRoundTripMax = 2000;

struct ClockNote {
  std::uint64_t asked_at = 0;              // By the steady clock of the node that asks.
  std::optional<std::uint64_t> wall = {};  // Set in the answer.

  static auto fields(auto& m) { return std::tie(m.asked_at, m.wall); }
};

}  // namespace

std::optional<Time> AgreedClock::now() const {
  if (!agreed_offset_.has_value()) return std::nullopt;
  return std::max<Time>(0, steady_() + *agreed_offset_);
}

void AgreedClock::on_deadline(synod::DecorationContext& context) {
  std::vector<synod::NodeId> others;
  for (const synod::PeerStatus& peer : context.peers()) others.push_back(peer.id);
  context.send(others, synod::to_payload(ClockNote{static_cast<std::uint64_t>(steady_())}).bytes());
  agree(context);
  due_ = context.now().after(std::chrono::milliseconds(agreed_offset_ ? 1000 : 50));
}

void AgreedClock::on_message(synod::DecorationContext& context, synod::NodeId from,
                             std::span<const std::byte> bytes) {
  ClockNote note;
  if (!synod::from_bytes(bytes, note)) return;
  if (!note.wall.has_value()) {
    note.wall = wall_();
    return context.send({&from, 1}, synod::to_payload(note).bytes());
  }
  const Time received = steady_();
  const std::uint64_t round_trip = received - note.asked_at;
  if (round_trip > kRoundTripMax || *note.wall > INT64_MAX / 2) return;
  // The member read its clock at some moment of the round trip. The estimate moves only as far as
  // it must, so a slow answer does not spoil it.
  const Time min = *note.wall - received;
  Time& offset = offsets_.try_emplace(from, wall_() - received).first->second;
  offset = std::clamp<Time>(offset, min - 1, min + round_trip + 1);
  heard_[from] = received;
  agree(context);
}

void AgreedClock::agree(synod::DecorationContext& context) {
  const synod::ReplicaView replica = context.replica();
  if (replica.cluster == nullptr) return;
  std::erase_if(offsets_, [&](const auto& each) {
    const bool is_wrong = is_confirmed_ && std::abs(each.second - *agreed_offset_) > kTolerance;
    return replica.cluster->find(each.first) == nullptr ||
           (is_wrong && steady_() - heard_[each.first] > kSilenceMax);
  });
  offsets_[replica.id] = wall_() - steady_();
  const auto has_quorum_within = [&](Time min, Time max) {
    std::vector<synod::NodeId> ids;
    for (const auto& [id, offset] : offsets_) {
      if (min <= offset && offset <= max) ids.push_back(id);
    }
    return replica.cluster->has_quorums(ids);
  };
  std::optional<Time> reached;
  Time not_passed = INT64_MAX;
  for (const auto& [id, offset] : offsets_) {
    if (offset > reached && has_quorum_within(offset, INT64_MAX)) reached = offset;
    if (offset < not_passed && has_quorum_within(INT64_MIN, offset)) not_passed = offset;
  }
  is_confirmed_ = reached && has_quorum_within(*reached - kTolerance, *reached + kTolerance);
  if (!reached.has_value()) return;
  agreed_offset_ = reached;
  uncertainty_ = not_passed - *reached > kRoundingMax ? not_passed - *reached : 0;
  warn(context);
}

void AgreedClock::warn(synod::DecorationContext& context) {
  std::string outliers;
  for (const auto& [id, offset] : offsets_) {
    if (std::abs(offset - *agreed_offset_) <= kTolerance) continue;
    outliers += "; node " + to_string(id) + " differs by " +
                std::to_string(offset - *agreed_offset_) + " ms";
  }
  if (std::exchange(has_warned_, !outliers.empty()) || outliers.empty()) return;
  context.warn("the members' clocks disagree, so synchronise them" + outliers);
}

}  // namespace store
