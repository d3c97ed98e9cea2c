#include <synod/detail/snapshot_trial.hpp>

#include <utility>

#include <synod/detail/whereabouts.hpp>

namespace synod::adapter {
namespace {

std::string does_not_load(std::string_view why) {
  return "it cannot load what it has saved: " + std::string(why);
}

}  // namespace

class SnapshotTrial::TriedPieces final : public FrozenState {
 public:
  TriedPieces(SnapshotTrial& trial, std::unique_ptr<FrozenState> pieces,
              std::unique_ptr<StateMachine> spare, DecodePiece decode, WatchedNode* watched,
              std::string& failure)
      : trial_(trial),
        pieces_(std::move(pieces)),
        spare_(std::move(spare)),
        decode_(std::move(decode)),
        watched_(watched),
        failure_(failure),
        rest_(std::exchange(trial.rest_, {})),
        size_(rest_.size()) {}

  Next save_piece(Bytes& out) override {
    if (trial_.has_time_ && !trial_.has_time_()) return Next::kLater;
    const ThreadMark mark(watched_, StallPlace::kSave);
    const std::size_t before = out.size();
    const Next next = pieces_->save_piece(out);
    std::string why;
    if (next == Next::kPiece) why = try_piece(std::span(out).subspan(before));
    if (next == Next::kEnd) why = try_rest();
    if (why.empty()) return next;
    failure_ = does_not_load(why);
    return Next::kFailed;
  }

 private:
  std::string try_piece(std::span<const std::byte> piece) {
    if (trial_.bytes_max_ == 0) return {};
    size_ += piece.size();
    if (size_ > trial_.bytes_max_) spare_.reset();
    if (spare_ == nullptr) return decode_(piece);
    return std::string(spare_->load_piece(piece) ? "" : spare_->snapshot_failure());
  }
  std::string try_rest() {
    trial_.last_size_ = size_;
    const std::unique_ptr<StateMachine> spare = std::move(spare_);
    return std::string(spare == nullptr || spare->load(rest_) ? "" : spare->snapshot_failure());
  }

  SnapshotTrial& trial_;
  std::unique_ptr<FrozenState> pieces_;
  std::unique_ptr<StateMachine> spare_;  // Null once the snapshot is too large.
  DecodePiece decode_;
  WatchedNode* watched_;
  std::string& failure_;
  Bytes rest_;
  std::uint64_t size_;
};

std::string SnapshotTrial::try_whole(std::span<const std::byte> saved,
                                     const MakeSpare& make) const {
  if (bytes_max_ == 0) return {};
  const std::unique_ptr<StateMachine> spare = make();
  return spare->load(saved) ? "" : does_not_load(spare->snapshot_failure());
}

void SnapshotTrial::keep_rest(std::span<const std::byte> saved) {
  rest_ = saved.size() <= bytes_max_ ? Bytes(saved.begin(), saved.end()) : Bytes();
}

std::unique_ptr<FrozenState> SnapshotTrial::try_pieces(std::unique_ptr<FrozenState> pieces,
                                                       const MakeSpare& make, DecodePiece decode,
                                                       WatchedNode* watched, std::string& failure) {
  const bool may_fit = !rest_.empty() && last_size_ <= bytes_max_;
  return std::make_unique<TriedPieces>(*this, std::move(pieces), may_fit ? make() : nullptr,
                                       std::move(decode), watched, failure);
}

}  // namespace synod::adapter
