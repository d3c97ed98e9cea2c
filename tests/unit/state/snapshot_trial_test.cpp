#include <stdexcept>
#include <vector>

#include <gmock/gmock.h>

#include <synod/detail/state_adapter.hpp>

namespace synod::test {
namespace {

// It is saved with any value, but does not load with a negative one.
struct Fragile {
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
    if (Archive::is_loading::value && value < 0) throw std::runtime_error("negative");
  }
  int value = 0;
};

struct WholeShelf {
  using Entry = int;
  using Outcome = int;
  Outcome apply(const ApplyContext& /*context*/, const int& value) { return rest.value = value; }
  void serialize(auto& archive) { archive(rest); }
  Fragile rest;
};

// Its restore() refuses a piece of 0.
struct PiecedShelf : WholeShelf {
  using Piece = Fragile;
  [[nodiscard]] auto freeze() const {
    return [all = pieces, next = std::size_t{0}]() mutable -> std::optional<Piece> {
      return next < all.size() ? std::optional(Piece{all[next++]}) : std::nullopt;
    };
  }
  void restore(Piece piece) {
    if (piece.value == 0) throw std::runtime_error("zero");
    pieces.push_back(piece.value);
  }
  std::vector<int> pieces;
};

// Returns why the snapshot fails; empty if it is saved.
template <class S>
std::string failure_of_saving(S state, std::uint64_t trial_bytes_max) {
  StateAdapter<S> adapter(std::make_unique<S>(std::move(state)));
  adapter.set_trial_bytes_max(trial_bytes_max);
  Bytes bytes(3);
  bool is_saved = adapter.save(bytes);
  if (const std::unique_ptr<FrozenState> pieces = adapter.freeze()) {
    FrozenState::Next next = FrozenState::Next::kPiece;
    while (next == FrozenState::Next::kPiece) next = pieces->save_piece(bytes);
    is_saved = next == FrozenState::Next::kEnd;
  }
  EXPECT_EQ(is_saved, adapter.snapshot_failure().empty());
  EXPECT_NE(adapter.state(), nullptr) << "The state itself stays in use.";
  return std::string(adapter.snapshot_failure());
}

TEST(SnapshotTrial, ASnapshotThatDoesNotLoadIsNotSaved) {
  using ::testing::ContainsRegex;
  EXPECT_EQ(failure_of_saving(WholeShelf{{1}}, 100), "");
  EXPECT_THAT(failure_of_saving(WholeShelf{{-1}}, 100), ContainsRegex("cannot load.*negative"));
  EXPECT_EQ(failure_of_saving(PiecedShelf{{{1}}, {1, 2}}, 100), "");
  EXPECT_THAT(failure_of_saving(PiecedShelf{{{-1}}, {1, 2}}, 100), ContainsRegex("negative"));
  EXPECT_THAT(failure_of_saving(PiecedShelf{{{1}}, {1, 0}}, 100), ContainsRegex("zero"));
}

TEST(SnapshotTrial, AStateWithoutPiecesIsTriedAtAnySize) {
  EXPECT_THAT(failure_of_saving(WholeShelf{{-1}}, 2), ::testing::HasSubstr("negative"));
  EXPECT_EQ(failure_of_saving(WholeShelf{{-1}}, 0), "");
}

TEST(SnapshotTrial, AboveItsLimitItOnlyDecodesThePieces) {
  PiecedShelf large{{{1}}, std::vector<int>(100, 1)};
  large.pieces.back() = 0;
  EXPECT_EQ(failure_of_saving(large, 50), "");
  large.pieces.back() = -1;
  EXPECT_THAT(failure_of_saving(large, 50), ::testing::HasSubstr("negative"));
  EXPECT_EQ(failure_of_saving(large, 0), "");
}

}  // namespace
}  // namespace synod::test
