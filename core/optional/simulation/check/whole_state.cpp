#include <synod/simulation/detail/whole_state.hpp>

#include <utility>

namespace synod::simulation {

GradualSave::GradualSave(StateMachine& state)
    : is_sound_(state.save(bytes_)),
      pieces_at_(bytes_.size()),
      pieces_(state.freeze()),
      version_(state.version()) {}

bool GradualSave::step() {
  if (pieces_ == nullptr) return false;
  Bytes piece;
  const FrozenState::Next next = pieces_->save_piece(piece);
  if (next == FrozenState::Next::kFailed) is_sound_ = false;
  next == FrozenState::Next::kPiece ? ByteWriter(bytes_).bytes(piece) : pieces_.reset();
  return pieces_ != nullptr;
}

bool GradualSave::finish(Bytes& out) {
  while (step()) {
  }
  out = std::move(bytes_);
  ByteWriter(out).u64(pieces_at_);
  ByteWriter(out).u64(version_);
  return is_sound_;
}

bool load_whole(StateMachine& state, std::span<const std::byte> bytes) {
  const std::size_t end = bytes.size() - 2 * sizeof(std::uint64_t);
  ByteReader tail(bytes.subspan(end));
  const std::uint64_t pieces_at = tail.u64();
  state.drop();
  state.set_version(static_cast<StateVersion>(tail.u64()));
  for (ByteReader pieces(bytes.first(end).subspan(pieces_at)); pieces.left() > 0;) {
    if (!state.load_piece(pieces.bytes(end))) return false;
  }
  return state.load(bytes.first(pieces_at));
}

}  // namespace synod::simulation
