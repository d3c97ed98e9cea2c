#include <utility>
#include <vector>

#include "sqlite/pages.hpp"

namespace synod::detail {
namespace {

// Pages come nearly in order. A run far beyond the others would only make a huge file.
constexpr std::uint64_t kRunLeadMax = 16 << 20;
constexpr std::uint64_t kPiecesPerWriteBack = 8;

}  // namespace

SqlitePageReceiver::SqlitePageReceiver(const std::string& path, bool syncs)
    : file_(path, O_WRONLY | O_CREAT | O_TRUNC), syncs_(syncs) {}

void SqlitePageReceiver::add(std::span<const std::byte> piece) {
  ByteReader reader(piece);
  if (reader.u8() != 'S') database::refuse_piece("it is not of a SQLite database");
  if (reader.u64() != progress_.pieces || progress_.is_complete) {
    database::refuse_piece("a piece is out of order");
  }
  Progress next{progress_.pieces + 1, progress_.bytes, reader.boolean()};
  std::vector<std::pair<std::uint64_t, std::span<const std::byte>>> runs;
  for (std::uint32_t left = reader.u32(); left > 0 && reader.ok(); --left) {
    const std::uint64_t offset = reader.u64();
    if (offset > next.bytes + kRunLeadMax) reader.fail();
    runs.emplace_back(offset, reader.raw(reader.u32()));
    next.bytes += runs.back().second.size();
  }
  if (!reader.done()) database::refuse_piece("a piece has wrong sizes");
  for (const auto& [offset, bytes] : runs) file_.write(offset, bytes);
  if (syncs_ && next.pieces % kPiecesPerWriteBack == 0) file_.start_sync();
  progress_ = next;
}

void SqlitePageReceiver::sync() const {
  if (syncs_) file_.sync();
}

}  // namespace synod::detail
