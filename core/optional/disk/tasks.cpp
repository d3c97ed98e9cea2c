#include "disk/tasks.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/stamp.hpp>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::disk {

Payload fields_of(const StateMachine& state) {
  Bytes bytes;
  ByteWriter(bytes).u32(state.version());
  return state.save(bytes) ? Payload::of(std::move(bytes)) : Payload();
}

bool load_fields(StateMachine& state, const Payload& fields) {
  ByteReader in(fields.bytes());
  state.drop();
  state.set_version(static_cast<StateVersion>(in.u32()));
  return state.load(in.raw(in.left()));
}

std::uint8_t format_in(const HeadRow& head) {
  const std::optional<protocol::StoredHead> stored = protocol::decode_rows({&head, 1});
  return stored.has_value() ? stored->head.version.format : kOldestFormat;
}

std::uint8_t format_at(const StoreStep& step, std::uint8_t before) {
  if (step.skipped.has_value() || step.entry.tag == 0) return before;
  return std::max(before, version_of(step.entry).format);
}

bool may_write(const StateMachine& state, const StoreStep& step) {
  return !step.skipped.has_value() || (step.skipped == SkipReason::kTime && state.reads_time());
}

std::optional<std::string> migrate(Database& database, absl::FunctionRef<std::string()> work) {
  database.begin_entry(RoundNum(0), /*is_migration=*/true);
  std::string failure = work();
  return database.end_entry() ? std::optional(std::move(failure)) : std::nullopt;
}

std::optional<ApplyResult> take_step(StateMachine& state, Database& database,
                                     const StoreStep& step) {
  const Entry& entry = step.entry;
  if (step.skipped.has_value()) {
    if (entry.kind == EntryKind::kNoop && (entry.tag == kStampTag || entry.tag == kDateStampTag)) {
      database.apply_stamp(entry.payload.bytes());
    }
    const bool writes = may_write(state, step);
    if (writes) database.begin_entry(step.round, /*is_migration=*/false);
    state.skip(step.round, entry, *step.skipped);
    return !writes || database.end_entry() ? std::optional(ApplyResult()) : std::nullopt;
  }
  database.begin_entry(step.round, entry.tag != 0 && version_of(entry).state > state.version());
  ApplyResult result = state.apply(step.round, entry);
  return database.end_entry() ? std::optional(std::move(result)) : std::nullopt;
}

}  // namespace synod::disk
