#include "store/keys/databases.hpp"

#include <map>
#include <stdexcept>

namespace store {

// An empty database adds nothing. So a store that uses only database 0 has the pieces of version 0.
std::function<std::optional<Piece>()> freeze(Databases& all, std::size_t piece_bytes) {
  std::map<std::size_t, std::shared_ptr<FrozenKeys>> views;
  for (std::size_t number = 0; number < all.size(); ++number) {
    if (number == 0 || !all[number].records().empty())
      views[number] = all[number].freeze(piece_bytes);
  }
  return [views = std::move(views)]() mutable -> std::optional<Piece> {
    if (views.empty()) return std::nullopt;
    if (std::optional<Piece> piece = views.begin()->second->next_piece()) return piece;
    views.erase(views.begin());
    if (views.empty()) return std::nullopt;
    synod::Bytes mark;
    SavedKey{.form = SavedKey::Form::kDatabase, .written = views.begin()->first}.write(
        synod::ByteWriter(mark));
    return Piece(as_text(mark));
  };
}

void restore(Databases& all, std::size_t& current, const Piece& piece) {
  for (synod::ByteReader in(std::as_bytes(std::span(piece))); in.left() > 0;) {
    const SavedKey saved = SavedKey::read(in);
    if (saved.form != SavedKey::Form::kDatabase) {
      all[current].restore(saved);
    } else if (saved.written < all.size()) {
      current = saved.written;
    } else {
      throw std::runtime_error("the snapshot has an unknown database");
    }
  }
}

}  // namespace store
