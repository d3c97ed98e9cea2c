#include "disk/exports.hpp"

#include <utility>
#include <vector>

#include <synod/detail/state_adapter.hpp>
#include <synod/probe.hpp>

namespace synod::disk {
namespace {

absl::StatusOr<bool> next_piece_of(DatabaseView& view, Bytes& piece) {
  return without_exception([&] { return view.next_piece(piece); });
}

}  // namespace

class Exports::Frozen final : public FrozenState {
 public:
  Frozen(Exports& owner, std::uint64_t number) : owner_(owner), number_(number) {}
  ~Frozen() override { owner_.exports_.erase(number_); }
  Frozen(const Frozen&) = delete;
  Frozen& operator=(const Frozen&) = delete;

  Next save_piece(Bytes& out) override { return owner_.take_piece(number_, out); }

 private:
  Exports& owner_;
  std::uint64_t number_;
};

std::unique_ptr<FrozenState> Exports::add_pieces(std::uint64_t& number) {
  number = ++last_number_;
  const auto first = std::as_bytes(std::span(kFirstPiece));
  exports_[number].pieces.emplace_back(first.begin(), first.end());
  return std::make_unique<Frozen>(*this, number);
}

std::unique_ptr<FrozenState> Exports::add_sync(RoundNum round) {
  exports_[++last_number_].waits_for = round;
  set_committed(committed_);
  return std::make_unique<Frozen>(*this, last_number_);
}

void Exports::set_committed(std::optional<RoundNum> round) {
  committed_ = round;
  for (auto& [number, each] : exports_) {
    if (!each.waits_for.has_value() || committed_ < each.waits_for) continue;
    each.waits_for.reset();
    sync(number, 0);
  }
}

// A whole snapshot syncs too. Otherwise a start after a power cut might have to load it.
void Exports::on(Reached reached) {
  if (is_stopped_) return;
  const auto found = exports_.find(reached.number);
  if (found != exports_.end()) {
    if (health_.report(health_.era(), reached.failure)) return;
    if (!reached.failure.ok()) return fail(found->second, std::string(reached.failure.message()));
    found->second.view = std::move(reached.view);
  }
  sync(reached.number, 0);
}

void Exports::stop() {
  is_stopped_ = true;
  for (auto& [number, each] : exports_) fail(each, "the node has stopped");
}

void Exports::fail(Export& failed, std::string why) {
  failed = {.view = nullptr, .pieces = {}, .then = FrozenState::Next::kFailed};
  last_trouble_ = std::move(why);
}

void Exports::sync(std::uint64_t number, int failures) {
  if (is_stopped_) return;
  const auto status = std::make_shared<absl::Status>();
  const auto damage = std::make_shared<absl::Status>();
  const auto done = [this, number, failures, status, damage, era = health_.era()] {
    --syncs_;
    // A stub would let the journal drop what a damaged database no longer holds.
    if (health_.report(era, *damage)) return;
    const bool sync_matters = !status->ok() && health_.relies_on_opened_data();
    if (!damage->ok() && !absl::IsUnavailable(*status) && !sync_matters) return;
    if (absl::IsUnavailable(*status) && failures + 1 == kFailuresWorthAWarning) {
      warning_ = "this node's database does not sync, so the node tries again until it does: " +
                 std::string(status->message());
    }
    if (absl::IsUnavailable(*status)) return sync(number, failures + 1);
    if (!status->ok() && failure_.empty()) {
      failure_ = "the database cannot sync: " + std::string(status->message());
    }
    const auto found = exports_.find(number);
    // A later sync proves nothing of what the failed one has lost (H11).
    if (found == exports_.end() || !failure_.empty() || is_stopped_) return;
    found->second.is_synced = true;
    if (found->second.view != nullptr) return read_pieces(number);
    found->second.then = FrozenState::Next::kEnd;
  };
  ++syncs_;
  const auto job = [this, status, damage] {
    *status = without_exception([this] { return database_.sync(); });
    *damage = without_exception([this] { return database_.known_damage(); });
  };
  work_.run(Lane::kBackground, pause_after(failures), job, done);
}

void Exports::read_pieces(std::uint64_t number) {
  const std::size_t bytes_max = SYNOD_BUGGIFY("exports.reads-one-piece") ? 1 : 2u << 20;
  struct Reading {
    std::unique_ptr<DatabaseView> view;
    std::vector<Bytes> pieces = {};
    absl::StatusOr<bool> has_more = true;
  };
  const auto reading = std::make_shared<Reading>(Reading{std::move(exports_.at(number).view)});
  const auto read = [reading, bytes_max] {
    for (std::size_t bytes = 0; bytes < bytes_max && reading->has_more.value_or(false);) {
      Bytes piece;
      reading->has_more = next_piece_of(*reading->view, piece);
      bytes += piece.size() + 64;
      if (reading->has_more.value_or(false)) reading->pieces.push_back(std::move(piece));
    }
    if (!reading->has_more.value_or(false)) reading->view.reset();
  };
  work_.run(
      Lane::kBackground, Duration::zero(), read, [this, number, reading, era = health_.era()] {
        if (health_.report(era, reading->has_more.status())) return;
        const auto found = exports_.find(number);
        if (found == exports_.end() || is_stopped_) return;
        Export& each = found->second;
        if (!reading->has_more.ok()) {
          return fail(each, "the database: " + std::string(reading->has_more.status().message()));
        }
        const bool had_none = each.pieces.size() <= 1;
        for (Bytes& piece : reading->pieces) each.pieces.push_back(std::move(piece));
        each.view = std::move(reading->view);
        if (each.view == nullptr) each.then = FrozenState::Next::kEnd;
        if (each.view != nullptr && had_none) read_pieces(number);
      });
}

FrozenState::Next Exports::take_piece(std::uint64_t number, Bytes& out) {
  Export& each = exports_.at(number);
  if (each.pieces.empty()) return each.then;
  ByteWriter(out).raw(each.pieces.front());
  each.pieces.pop_front();
  if (each.pieces.size() <= 1 && each.view != nullptr && each.is_synced) read_pieces(number);
  return FrozenState::Next::kPiece;
}

}  // namespace synod::disk
