#include "old_data/old_chain.hpp"

#include <algorithm>
#include <tuple>

namespace synod::migrate {

using journal_format::BatchHeader;

void OldChain::prove(std::uint64_t number, std::uint32_t checksum) {
  if (number > 0) proofs_.emplace_back(number, checksum);
}

const BatchHeader* OldChain::find(std::uint64_t number) const {
  if (batches_.empty() || number < batches_.front().header.number) return nullptr;
  const std::uint64_t place = number - batches_.front().header.number;
  return place < batches_.size() ? &batches_[place].header : nullptr;
}

// A start wrote its last batch again if no mark named it. What is proven for the first copy then
// holds for the second.
void OldChain::note_rewriting(const BatchHeader& again) {
  const BatchHeader* const before = find(again.number);
  if (before == nullptr) return;
  const auto content = [](const BatchHeader& header) {
    return std::tie(header.checkpoint, header.chain, header.body_bytes, header.body_checksum);
  };
  const bool is_same = content(*before) == content(again);
  std::erase_if(rewritten_, [&](const Proof& proof) {
    return is_same ? proof.first > again.number : proof.first >= again.number;
  });
  if (is_same) rewritten_.emplace_back(before->number, before->checksum);
}

std::string OldChain::begin_segment(const journal_format::SegmentHeader& segment,
                                    const OldBatch& first) {
  const BatchHeader& header = first.header;
  if (header.number != segment.first_batch || header.chain != segment.chain) {
    return "a first batch that its segment does not name";
  }
  if (!batches_.empty() && segment.incarnation != incarnation()) {
    return "a segment of another memory";
  }
  std::size_t kept = 0;
  if (header.checkpoint != journal_format::Checkpoint::kNone ||
      (header.number == 1 && header.chain == 0)) {
    const bool has_identity = !first.records.empty() &&
                              first.records.front() == Record(IdentityRecord{segment.incarnation});
    if (!has_identity) return "the first batch lacks the identity that its segment names";
  } else {
    const BatchHeader* const before = find(header.number - 1);
    if (before == nullptr || before->checksum != header.chain) {
      return "a segment that does not follow from the one before";
    }
    kept = header.number - batches_.front().header.number;
  }
  note_rewriting(header);
  batches_.resize(kept);
  return {};
}

bool OldChain::is_followed_by(const BatchHeader& header) const {
  return !batches_.empty() && header.number - 1 == batches_.back().header.number &&
         header.chain == batches_.back().header.checksum;
}

bool OldChain::lacks_a_durable_batch() const {
  return std::ranges::any_of(proofs_, [this](const Proof& proof) {
    // A checkpoint has replaced all batches before it.
    if (!batches_.empty() && proof.first < batches_.front().header.number) return false;
    const BatchHeader* const held = find(proof.first);
    return held == nullptr ||
           (held->checksum != proof.second && !std::ranges::contains(rewritten_, proof));
  });
}

Incarnation OldChain::incarnation() const {
  return batches_.empty() ? Incarnation() : batches_.front().header.incarnation;
}

}  // namespace synod::migrate
