#include <synod/decorations/delegation.hpp>

#include <algorithm>

#include <synod/fields.hpp>
#include <synod/probe.hpp>

#include "delegation_implementation.hpp"

namespace synod {

void Delegation::Implementation::start(DecorationContext& context) {
  context_ = &context;
  const ReplicaView view = context.replica();
  self_ = view.id;
  active_ = view.participation == Participation::kActive;
  own_path_ = {self_};
}

// --- Messages ------------------------------------------------------------------------------------

template <class Kind, class Item>
void Delegation::Implementation::put(NodeId to, const delegation::Path& path, Item item,
                                     std::size_t bytes) {
  auto parcel = std::ranges::find_if(parcels_, [&](const Parcel& open) {
    const auto* const note = std::get_if<Kind>(&open.note);
    return open.to == to && note != nullptr && note->path == path &&
           open.bytes + bytes <= options_.message_bytes;
  });
  if (parcel == parcels_.end() || SYNOD_BUGGIFY("delegation.message-of-one")) {
    parcel = parcels_.insert(parcels_.end(), {to, Kind{path, {}}, 0});
  }
  parcel->bytes += bytes;
  std::get<Kind>(parcel->note).items.push_back(std::move(item));
}

void Delegation::Implementation::put(NodeId to, const delegation::Path& path,
                                     delegation::ForwardedEntry entry) {
  const std::size_t bytes = entry.entry.payload.size() + 64;
  put<delegation::Forward>(to, path, std::move(entry), bytes);
}

void Delegation::Implementation::put(const delegation::Path& path, delegation::Answer answer) {
  const std::size_t bytes = answer.error.detail.size() + 64;
  put<delegation::Answers>(path.back(), path, std::move(answer), bytes);
}

void Delegation::Implementation::flush() {
  for (const Parcel& parcel : parcels_) {
    Bytes bytes;
    ByteWriter out(bytes);
    FieldWriter(out).put(parcel.note);
    context_->send(std::span(&parcel.to, 1), bytes);
  }
  parcels_.clear();
}

void Delegation::Implementation::on_message(NodeId from, std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  delegation::Note note;
  FieldReader(in, PayloadSource::of_copies(), {.text_bytes = bytes.size()}).get(note);
  const std::size_t hops = std::visit([](const auto& each) { return each.path.size(); }, note);
  if (!in.done() || stopped_ || hops == 0 || hops > Leader::kHopsMax) {
    return;
  }
  if (auto* const forward = std::get_if<delegation::Forward>(&note)) {
    on_forward(std::move(*forward));
  } else {
    on_answers(from, std::get<delegation::Answers>(std::move(note)));
  }
}

void Delegation::Implementation::on_answers(NodeId from, delegation::Answers answers) {
  answers.path.pop_back();
  const auto is_in_log = [](const delegation::Answer& answer) {
    return answer.kind == delegation::AnswerKind::kSettled || answer.is_closed();
  };
  const bool has_the_commit = !answers.path.empty() && from == context_->leader().id();
  if (!has_the_commit && std::ranges::any_of(answers.items, is_in_log)) {
    SYNOD_MARK("delegation.settled-unseen");
    // An empty range: the answer says how far `from` is, and the node fetches what it lacks.
    context_->fetch({from, RoundNum(1), RoundNum(0)});
  }
  for (delegation::Answer& answer : answers.items) {
    answers.path.empty() ? on_answer(answer) : put(answers.path, std::move(answer));
  }
}

// --- Hooks ---------------------------------------------------------------------------------------

void Delegation::Implementation::on_event(const Event& event) {
  reads_.on_event(event);
  if (const auto* applied = std::get_if<Applied>(&event)) {
    const auto forwarded = forwarded_.find(applied->placed.entry.id);
    if (forwarded != forwarded_.end()) forget(forwarded);
  } else if (const auto* changed = std::get_if<LeaderChanged>(&event)) {
    // The answer of a leader that has just resigned may still come, with the voters' reasons.
    if (changed->leader.is_known()) decide_anew();
  } else if (std::holds_alternative<Installed>(event)) {
    // A snapshot may contain forwarded entries. The node offers only the others again.
    decide_anew();
  } else if (const auto* participation = std::get_if<ParticipationChanged>(&event)) {
    active_ = participation->after == Participation::kActive;
    if (is_outsider()) decide_anew();
  } else if (std::holds_alternative<Warning>(event) && context_->replica().is_shut_out) {
    active_ = false;  // The node may still vote, because it cannot apply its own removal.
    decide_anew();
  }
}

// The barrier of a read is no entry of the state, so the node always shows it.
bool Delegation::Implementation::ignores_entries(EntryStage stage) const {
  if (stage == EntryStage::kApplied) return forwarded_.empty();
  return context_ != nullptr && context_->leader().is_self();
}

// The decoration batches the notes of a turn, and sends them in that turn.
Timestamp Delegation::Implementation::deadline() const {
  if (stopped_ || context_ == nullptr) {
    return Timestamp::max();
  }
  const bool may_resume = !backlog_.empty() && may_forward();
  return may_resume || !parcels_.empty() ? Timestamp() : std::min(due_, reads_.deadline());
}

void Delegation::Implementation::on_deadline() {
  if (due_ <= context_->now()) resend();
  resume_backlog();
  if (reads_.deadline() <= context_->now()) pursue_reads();
  flush();
}

void Delegation::Implementation::shut_down() {
  stopped_ = true;
  forwarded_.clear();
  backlog_.clear();
  parcels_.clear();
  reads_.shut_down();
}

Delegation::Delegation(Options options)
    : implementation_(std::make_unique<Implementation>(options)) {}
Delegation::~Delegation() = default;

void Delegation::set_options(Options options) { implementation_->set_options(options); }
const Delegation::Options& Delegation::options() const { return implementation_->options(); }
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
ReadVerdict Delegation::on_read(DecorationContext& /*context*/, ReadRequest& request) {
  return implementation_->on_read(request);
}
std::unique_ptr<Voter> Delegation::wrap_voter(std::unique_ptr<Voter> voter) {
  return implementation_->dissent.share(std::move(voter));
}
void Delegation::on_shut_down(DecorationContext& /*context*/) { implementation_->shut_down(); }
bool Delegation::ignores_entries(EntryStage stage) const {
  return implementation_->ignores_entries(stage);
}

}  // namespace synod
