#include <synod/detail/old_data/id_memory.hpp>

#include <deque>
#include <limits>
#include <set>

namespace synod::old_data {

struct IdMemory::Table {
  std::uint64_t remembered_rounds = 0;
  std::deque<RememberedId> by_round = {};
  std::set<OldId> ids = {};
};

IdMemory::IdMemory() = default;
IdMemory::~IdMemory() = default;
IdMemory::IdMemory(IdMemory&&) noexcept = default;
IdMemory& IdMemory::operator=(IdMemory&&) noexcept = default;

void IdMemory::clear() { table_.reset(); }

bool IdMemory::admit(RoundNum round, const Label& label) {
  if (!is_used()) table_ = std::make_unique<Table>(Table{label.remembered_rounds});
  forget_before(round);
  if (label.has_expired(round, table_->remembered_rounds)) return false;
  if (label.id == OldId()) return true;
  if (!table_->ids.insert(label.id).second) return false;
  table_->by_round.push_back({round, label.id});
  return true;
}

void IdMemory::forget_before(RoundNum round) {
  if (!is_used()) return;
  std::deque<RememberedId>& by_round = table_->by_round;
  while (!by_round.empty() && by_round.front().round.plus(table_->remembered_rounds) < round) {
    table_->ids.erase(by_round.front().id);
    by_round.pop_front();
  }
}

void IdMemory::save(ByteWriter& out) const {
  out.varint(table_->remembered_rounds);
  out.varint(table_->by_round.size());
  for (const RememberedId& each : table_->by_round) {
    out.varint(each.round.value());
    out.u64(each.id.high);
    out.u64(each.id.low);
  }
}

bool IdMemory::load(ByteReader& in) {
  constexpr std::size_t kBytesEachMin = 17;
  clear();
  auto table = std::make_unique<Table>(Table{in.varint()});
  const std::size_t count = in.count(std::numeric_limits<std::size_t>::max(), kBytesEachMin);
  RoundNum last;
  for (std::size_t i = 0; i < count; ++i) {
    const RememberedId each{RoundNum(in.varint()), {in.u64(), in.u64()}};
    if (!in.ok() || each.round <= last || !table->ids.insert(each.id).second) return false;
    table->by_round.push_back(each);
    last = each.round;
  }
  table_ = std::move(table);
  return in.ok();
}

}  // namespace synod::old_data
