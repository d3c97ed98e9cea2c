#include "store/store.hpp"

#include <synod/origin.hpp>

#include "store/commands/run_batch.hpp"

namespace store {
namespace {

constexpr std::size_t kExpiredPerSweep = 2000;

Listener& listener_of(const Store::Local& local) {
  static Listener none;
  return local.listener != nullptr ? *local.listener : none;
}

// A session keeps its small outcomes, so those must be equal on all nodes. An answer that is cut
// stays too large for that.
void fit_into(std::int64_t& room, Answer& answer) {
  if (room < 0 && answer.replies.size() > synod::kOutcomeBytesMax) {
    answer.stop = Stop::kCut;
    answer.replies.resize(synod::kOutcomeBytesMax);
    answer.replies.shrink_to_fit();
  }
  room -= std::ssize(answer.replies);
}

}  // namespace

Answer Store::apply(const synod::ApplyContext& context, const Entry& entry, Local& local) {
  Answer answer =
      std::visit([&](const auto& each) { return run(each, local, context.round); }, entry);
  local.totals = keys_[0].totals();
  local.time = time_;
  return answer;
}

Answer Store::run(const Batch& batch, Local& local, synod::RoundNum round) {
  Listener& listener = listener_of(local);
  time_ = std::max(time_, batch.time);
  keys_[0].erase_expired(time_, batch.requests.size() / 8);  // More keys than the batch can add.
  Database database(keys_, time_, [&listener](Text key) { listener.on_filled(key); });
  Answer answer = run_batch(batch, database, &listener, synod::mix(round.value()) ^ time_);
  local.work += database.work().done;
  if (batch.sender == local.node) fit_into(local.reply_room, answer);
  return answer;
}

Answer Store::run(const Sweep& sweep, Local& /*local*/, synod::RoundNum /*round*/) {
  time_ = std::max(time_, sweep.time);
  keys_[0].erase_expired(time_, kExpiredPerSweep);
  // An expired key must not come back.
  if (sweep.corrects_time && !keys_[0].totals().has_expired(time_))
    time_ = std::max<Time>(sweep.time, 0);
  return {};
}

Answer Store::read(const Batch& batch, bool is_stale, std::uint64_t seed) const {
  const Time now = std::max(time_, batch.time);
  Database database(keys_, is_stale ? now : time_, now);
  return run_batch(batch, database, nullptr, seed);
}

std::optional<Type> Store::type_of(Text key) const {
  const Record* record = Database(keys_, time_, time_).find(key);
  return record != nullptr ? std::optional(record->type()) : std::nullopt;
}

std::function<std::optional<Piece>()> Store::freeze(std::size_t piece_bytes) {
  return [view = keys_[0].freeze(piece_bytes)] { return view->next_piece(); };
}

void Store::restore(const Piece& piece) {
  synod::ByteReader in(std::as_bytes(std::span(piece)));
  while (in.left() > 0) keys_[0].restore(SavedKey::read(in));
}

void Store::on_loaded(Local& local) const {
  local.totals = keys_[0].totals();
  local.time = time_;
  listener_of(local).on_loaded();
}

}  // namespace store
