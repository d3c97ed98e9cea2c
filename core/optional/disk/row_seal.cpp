#include "disk/row_seal.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <synod/detail/state_store.hpp>
#include <synod/hash.hpp>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::disk {
namespace {

// The seal follows the name, where releases without seals ignore it.
constexpr std::size_t kNameBytes = sizeof(std::uint64_t);

std::uint64_t first_number(const HeadRow& row) { return ByteReader(row.value.bytes()).u64(); }

// 0 for a row that is erased, and for the mark of distrust, which an operator may delete.
std::uint64_t print_of(const HeadRow& row) {
  const bool counts = row.value.size() > 0 && row.key != kDistrustRow;
  return !counts ? 0 : mix(fingerprint(row.value.bytes()) ^ mix(row.key));
}

HeadRow row_of(const RowSeal::Content& content) {
  Bytes bytes;
  ByteWriter out(bytes);
  out.u64(content.name);
  out.u64(content.round);
  out.u64(content.sum + mix(content.name));
  return {.key = kNameRow, .value = Payload::of(std::move(bytes))};
}

}  // namespace

// A release without seals leaves the seal behind when it commits later rounds. Damage does not look
// like that: the head holds its round twice, and decodes only if both agree.
bool has_broken_seal(std::span<const HeadRow> rows) {
  const auto found = std::ranges::find(rows, kNameRow, &HeadRow::key);
  if (found == rows.end() || found->value.size() == kNameBytes) return false;
  RowSeal::Content content = RowSeal().prepare(rows).content;
  if (*found == row_of(content)) return false;
  const std::uint64_t round = content.round;
  ByteReader in(found->value.bytes());
  (void)in.u64();
  content.round = in.u64();
  const bool has_wrong_round = *found == row_of(content);
  return has_wrong_round || round <= content.round || !protocol::decode_rows(rows).has_value();
}

RowSeal::RowSeal(std::span<const HeadRow> committed) { commit(prepare(committed)); }

RowSeal::Change RowSeal::prepare(std::span<const HeadRow> rows) const {
  Change change{.rows = {}, .prints = {}, .content = content_};
  for (const HeadRow& row : rows) {
    if (row.key == kNameRow) {
      change.content.name = first_number(row);
      continue;
    }
    if (row.key == kHeadRow) change.content.round = first_number(row);
    const auto before = prints_.find(row.key);
    change.rows.push_back(row);
    change.prints.push_back(print_of(row));
    change.content.sum += change.prints.back() - (before != prints_.end() ? before->second : 0);
  }
  if (!rows.empty()) change.rows.push_back(row_of(change.content));
  return change;
}

void RowSeal::commit(const Change& change) {
  for (std::size_t i = 0; i < change.prints.size(); ++i) {
    if (change.prints[i] == 0) {
      prints_.erase(change.rows[i].key);
    } else {
      prints_[change.rows[i].key] = change.prints[i];
    }
  }
  content_ = change.content;
}

}  // namespace synod::disk
