#include <synod/detail/snapshot_loader.hpp>

#include <algorithm>
#include <utility>

#include "protocol/snapshots/head_rows.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod {

SnapshotSections::SnapshotSections(std::uint64_t size)
    : left_(size - std::min(size, protocol::kSealBytes)) {}

bool SnapshotSections::fill(std::uint64_t size, std::span<const std::byte>& input) {
  const auto taken = std::min<std::uint64_t>({size - buffer_.size(), input.size(), left_});
  ByteWriter(buffer_).raw(input.first(taken));
  input = input.subspan(taken);
  left_ -= taken;
  return buffer_.size() == size;
}

std::optional<Bytes> SnapshotSections::next(std::span<const std::byte>& input) {
  if (!length_.has_value()) {
    if (!fill(sizeof(std::uint64_t) + (is_first_ ? 1 : 0), input)) return std::nullopt;
    ByteReader reader(buffer_);
    const bool is_other_version = is_first_ && !is_known_format(reader.u8());
    length_ = reader.u64();
    is_malformed_ = is_other_version || *length_ > left_;
    buffer_.clear();
    // A node reads the head while it fetches, when the size is only what the sender claims.
    if (!std::exchange(is_first_, false) && !is_malformed_) buffer_.reserve(*length_);
  }
  if (is_malformed_ || !fill(*length_, input)) return std::nullopt;
  length_.reset();
  return std::exchange(buffer_, {});
}

SnapshotRange SnapshotLoader::next(std::uint64_t size_max) const {
  return {loaded_.saved.round, offset_, std::min(size_max, loaded_.saved.size - offset_)};
}

void SnapshotLoader::add(std::span<const std::byte> bytes) {
  if (offset_ == 0) state_->drop();
  offset_ += bytes.size();
  checksum_.add(bytes);
  loaded_.checksum = checksum_.value();
  while (decodes_) {
    std::optional<Bytes> section = sections_.next(bytes);
    if (!section.has_value()) return;
    if (!std::exchange(has_head_, true)) {
      loaded_.head = *std::move(section);
      const auto head = protocol::decode_head(loaded_.saved.round, loaded_.head);
      decodes_ = head.has_value() && state_->versions().contains(head->version);
      if (decodes_) state_->set_version(head->version.state);
      state_->set_snapshot_round(loaded_.saved.round);
    } else {
      add_to_state(*section);
    }
  }
}

void SnapshotLoader::add_to_state(const Bytes& section) {
  if (!std::exchange(has_begun_state_, true)) {
    loaded_.saved.is_stub = sections_.is_at_end() && protocol::is_end_of_stub(section);
    if (loaded_.saved.is_stub) return;
    StateStore* const store = state_->state_store();
    if (store != nullptr) {
      store->begin_load(
          protocol::head_row_for_load(*protocol::decode_head(loaded_.saved.round, loaded_.head)));
    }
  }
  if (sections_.is_at_end()) {
    loaded_.has_state = state_->load(section);
  } else {
    decodes_ = state_->load_piece(section);
  }
}

}  // namespace synod
