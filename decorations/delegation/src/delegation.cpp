#include <synod/decorations/delegation.hpp>

#include <algorithm>

#include <synod/fields.hpp>
#include <synod/probe.hpp>

#include "delegation_implementation.hpp"

namespace synod {

Delegation::Implementation::Implementation(Options options, TrackLeadership& leadership)
    : options_(options), leadership_(&leadership) {
  leadership.subscribe([this](std::optional<NodeId>) { leadership_changed_ = true; });
}

void Delegation::Implementation::start(DecorationContext& context) {
  context_ = &context;
  const ReplicaView view = context.replica();
  self_ = view.id;
  active_ = view.participation == Participation::kActive;
  leading_ = view.standing == Standing::kLeading;
}

// A leader that was suspected counts again as soon as it shows itself.
std::optional<NodeId> Delegation::Implementation::leader() const {
  const std::optional<NodeId> leader = leadership_->leader();
  const bool doubtful =
      leader == suspect_ && leader.has_value() && leadership_->last_seen(*leader) <= suspected_at_;
  return doubtful ? std::nullopt : leader;
}

bool Delegation::Implementation::leads() const {
  return leading_ || leadership_->leading() || context_->now() < leading_until_;
}

bool Delegation::Implementation::may_lead() const {
  if (!active_) {
    return false;
  }
  const ReplicaView view = context_->replica();
  const Member* member = view.cluster != nullptr ? view.cluster->find(self_) : nullptr;
  return member != nullptr && member->roles.propose;
}

// Members ignore the notes of other nodes, so such a node refuses its appends itself.
bool Delegation::Implementation::is_outsider() const {
  if (active_) {
    return false;
  }
  const ReplicaView view = context_->replica();
  return view.cluster != nullptr && view.cluster->find(self_) == nullptr;
}

void Delegation::Implementation::suspect(NodeId node) {
  SYNOD_MARK("delegation.suspects-a-leader");
  suspect_ = node;
  suspected_at_ = context_->now();
}

// --- Messages ------------------------------------------------------------------------------------

bool Delegation::Implementation::has_room(const Parcel& parcel, std::size_t bytes) const {
  return options_.batch && parcel.bytes + bytes <= options_.message_bytes &&
         !SYNOD_BUGGIFY("delegation.message-of-one");
}

void Delegation::Implementation::put(NodeId to, const delegation::Forward& heading,
                                     delegation::ForwardedEntry entry) {
  const std::size_t bytes = entry.entry.payload.size() + 64;
  for (Parcel& open : parcels_) {
    auto* const forward = std::get_if<delegation::Forward>(&open.note);
    const bool fits = open.to == to && forward != nullptr && forward->origin == heading.origin &&
                      forward->relayed == heading.relayed && forward->lead == heading.lead;
    if (fits && has_room(open, bytes)) {
      open.bytes += bytes;
      forward->entries.push_back(std::move(entry));
      return;
    }
  }
  delegation::Forward forward = heading;
  forward.entries.push_back(std::move(entry));
  parcels_.push_back({to, std::move(forward), bytes});
}

void Delegation::Implementation::put(NodeId to, delegation::Answer answer) {
  const std::size_t bytes = answer.error.detail.size() + 64;
  for (Parcel& open : parcels_) {
    auto* const answers = std::get_if<delegation::Answers>(&open.note);
    if (open.to == to && answers != nullptr && has_room(open, bytes)) {
      open.bytes += bytes;
      answers->answers.push_back(std::move(answer));
      return;
    }
  }
  parcels_.push_back({to, delegation::Answers{{std::move(answer)}}, bytes});
}

void Delegation::Implementation::flush() {
  for (const Parcel& parcel : parcels_) {
    Bytes bytes;
    ByteWriter out(bytes);
    out.u8(static_cast<std::uint8_t>(parcel.note.index()));
    std::visit([&out](const auto& note) { encode(note, out); }, parcel.note);
    context_->send(std::span(&parcel.to, 1), bytes);
  }
  parcels_.clear();
}

void Delegation::Implementation::on_message(NodeId from, std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  delegation::Note note;
  FieldReader(in, PayloadSource::of_copies(), {.text_bytes = bytes.size()}).get(in.u8(), note);
  if (!in.done() || stopped_) {
    return;
  }
  if (auto* const forward = std::get_if<delegation::Forward>(&note)) {
    on_forward(from, std::move(*forward));
    return;
  }
  for (const delegation::Answer& answer : std::get<delegation::Answers>(note).answers) {
    on_answer(from, answer);
  }
}

// --- Hooks ---------------------------------------------------------------------------------------

void Delegation::Implementation::on_event(const Event& event) {
  if (const auto* applied = std::get_if<Applied>(&event)) {
    const auto forwarded = forwarded_.find(applied->placed.entry.id);
    if (forwarded != forwarded_.end()) forget(forwarded);
  } else if (std::holds_alternative<Installed>(event)) {
    // The snapshot may contain forwarded entries. The node offers only the others again.
    while (!forwarded_.empty()) decide_anew(forwarded_.begin());
  } else if (const auto* failed = std::get_if<AppendFailed>(&event)) {
    on(*failed);
  } else if (const auto* standing = std::get_if<StandingChanged>(&event)) {
    leading_ = standing->after == Standing::kLeading;
    leadership_changed_ = true;
  } else if (const auto* participation = std::get_if<ParticipationChanged>(&event)) {
    active_ = participation->after == Participation::kActive;
    leadership_changed_ = true;
  } else if (const auto* lost = std::get_if<MandateLost>(&event)) {
    if (lost->to.proposer != self_) {
      leading_until_ = Timestamp();
    }
  }
}

// What one turn has to say is gathered, and sent in the same turn.
Timestamp Delegation::Implementation::deadline() const {
  if (stopped_ || context_ == nullptr) {
    return Timestamp::max();
  }
  const bool may_resume = !backlog_.empty() && !window_is_full();
  if (!parcels_.empty() || may_resume || (leadership_changed_ && waiting() > 0)) {
    return Timestamp();
  }
  return std::min(turn_at_, due_);
}

void Delegation::Implementation::on_deadline() {
  const Timestamp now = context_->now();
  const bool changed = std::exchange(leadership_changed_, false);
  if (turn_at_ <= now || (changed && (leads() || leader().has_value()))) {
    take_turn();
  }
  if (changed || due_ <= now) {
    look_after_all();
  }
  resume_backlog();
  flush();
}

void Delegation::Implementation::shut_down() {
  stopped_ = true;
  forwarded_.clear();
  backlog_.clear();
  held_.clear();
  parcels_.clear();
}

Delegation::Delegation(Options options, TrackLeadership& leadership)
    : implementation_(std::make_unique<Implementation>(options, leadership)) {}
Delegation::~Delegation() = default;

const Delegation::Stats& Delegation::stats() const { return implementation_->stats; }
std::size_t Delegation::waiting() const { return implementation_->waiting(); }
void Delegation::on_start(DecorationContext& context) { implementation_->start(context); }
void Delegation::on_event(DecorationContext& /*context*/, const Event& event) {
  implementation_->on_event(event);
}
void Delegation::on_message(DecorationContext& /*context*/, NodeId from,
                            std::span<const std::byte> bytes) {
  implementation_->on_message(from, bytes);
}
Timestamp Delegation::deadline() const { return implementation_->deadline(); }
void Delegation::on_deadline(DecorationContext& /*context*/) { implementation_->on_deadline(); }
AppendVerdict Delegation::on_append(DecorationContext& /*context*/, const AppendRequest& request) {
  return implementation_->on_append(request);
}
void Delegation::on_shut_down(DecorationContext& /*context*/) { implementation_->shut_down(); }

}  // namespace synod
