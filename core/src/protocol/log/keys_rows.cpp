// The table of keys row by row, as snapshots and databases keep it (docs/formats/snapshot.md).
#include <algorithm>
#include <functional>
#include <utility>

#include <synod/fields.hpp>

#include "protocol/log/keys.hpp"

namespace synod::protocol {
namespace {

// The summary has the first row. The pages of each part of each queue have such a range of rows.
constexpr std::uint64_t kRowsOfKeyPart = std::uint64_t{1} << 56;
constexpr std::size_t kPartsOfQueue = std::tuple_size_v<KeyQueue::Parts>;

}  // namespace

struct Keys::Summary {
  Ages ages;
  std::vector<std::uint64_t> first_keys;   // Of each queue.
  std::vector<std::uint64_t> first_pages;  // Of each part of each queue.

  static auto fields(auto& m) { return std::tie(m.ages, m.first_keys, m.first_pages); }
};

void Keys::add_changes(Stored& stored, std::vector<HeadRow>& rows) const {
  if (is_unused()) return;
  Summary summary{ages_, {}, {}};
  for (const KeyQueue& queue : queues_) {
    summary.first_keys.push_back(queue.first());
    for (const KeyPages& pages : queue.parts()) summary.first_pages.push_back(pages.first());
  }
  const Payload encoded = to_payload(summary);
  if (std::exchange(stored.summary, encoded) != encoded) rows.push_back({kFirstRow, encoded});
  stored.extents.resize(kKinds * kPartsOfQueue);
  for (std::size_t part = 0; part < stored.extents.size(); ++part) {
    const KeyPages& pages = queues_[part / kPartsOfQueue].parts()[part % kPartsOfQueue];
    pages.add_changes(kFirstRow + (part + 1) * kRowsOfKeyPart, stored.extents[part], rows);
    stored.extents[part] = pages.extent();
  }
}

std::vector<HeadRow> Keys::rows() const {
  Stored nothing;
  std::vector<HeadRow> all;
  add_changes(nothing, all);
  return all;
}

std::uint64_t Keys::bytes() const {
  std::uint64_t total = 0;
  for (const KeyQueue& queue : queues_) {
    for (const KeyPages& pages : queue.parts()) total += pages.bytes();
  }
  return total;
}

bool Keys::add_row(const HeadRow& row) {
  if (is_unused()) return row.key == kFirstRow && add_summary(row.value);
  const std::uint64_t part = (row.key - kFirstRow) / kRowsOfKeyPart - 1;
  if (part >= kKinds * kPartsOfQueue) return false;
  KeyPages& pages = queues_[part / kPartsOfQueue].parts()[part % kPartsOfQueue];
  return pages.load(row.key % kRowsOfKeyPart, row.value);
}

bool Keys::add_summary(const Payload& bytes) {
  Summary summary;
  if (!from_bytes(bytes.bytes(), summary) || summary.first_keys.size() != kKinds ||
      summary.first_pages.size() != kKinds * kPartsOfQueue ||
      std::ranges::max(summary.first_pages) >= kRowsOfKeyPart) {
    return false;
  }
  ages_ = std::move(summary.ages);
  for (std::size_t kind = 0; kind < kKinds; ++kind) {
    const auto pages = std::span(summary.first_pages).subspan(kind * kPartsOfQueue);
    queues_.emplace_back(
        summary.first_keys[kind],
        KeyQueue::Parts{KeyPages(pages[0]), KeyPages(pages[1]), KeyPages(pages[2])});
  }
  return true;
}

bool Keys::is_sound(std::uint64_t room) const {
  if (is_unused()) return true;
  for (const KeyQueue& queue : queues_) {
    if (!queue.is_sound() || queue.size() > room) return false;
  }
  std::uint64_t end = ages_.expired_to;
  for (const Cohort& cohort : ages_.cohorts) {
    if (cohort.end <= end || cohort.age.timeout != kLifetime || cohort.age.has_ended())
      return false;
    end = cohort.end;
  }
  return queues_[kUndated].first() <= ages_.expired_to && end <= queues_[kUndated].end() &&
         std::ranges::is_sorted(ages_.horizons, {}, &Horizon::user);
}

}  // namespace synod::protocol
