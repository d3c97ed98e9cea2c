#include "protocol/snapshots/store_start.hpp"

#include <algorithm>
#include <utility>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::protocol {
namespace {

// 0 if nothing names it.
ClusterId cluster_of_node(const ReplicaOptions& options, const std::vector<Record>& records,
                          const std::optional<LoadedSnapshot>& snapshot) {
  for (const Record& record : records) {
    const auto* const genesis = std::get_if<GenesisRecord>(&record);
    if (genesis != nullptr) return identity_of(options.cluster, genesis->map);
  }
  const auto head = snapshot ? decode_head(snapshot->saved.round, snapshot->head) : std::nullopt;
  return head ? identity_of(options.cluster, head->membership.genesis) : options.cluster_id;
}

std::string refusal_of_stranger(const ReplicaOptions& options, const StoredHead& stored,
                                ClusterId own) {
  const std::string advice =
      ". Nothing was changed: check the path of the database. If the node needs a new one, as "
      "after a recovery, move this one away";
  if (stored.name.value_or(options.cluster) != options.cluster)
    return "the database belongs to a cluster with another name" + advice;
  const ClusterId its = identity_of(options.cluster, stored.head.membership.genesis);
  if (own == ClusterId() || its == own) return {};
  return "the database belongs to cluster " + to_string(its) +
         ", but this node belongs to cluster " + to_string(own) + advice;
}

}  // namespace

SnapshotRange SnapshotPeek::next() const {
  constexpr std::uint64_t kReadBytes = 256u << 10;
  return {found_.saved.round, offset_, std::min(kReadBytes, found_.saved.size - offset_)};
}

void SnapshotPeek::add(std::span<const std::byte> bytes) {
  offset_ += bytes.size();
  if (found_.head.empty()) found_.head = sections_.next(bytes).value_or(Bytes());
  if (found_.head.empty() || found_.saved.size != size_of_stub(found_.head.size())) return;
  if (const auto last = sections_.next(bytes)) found_.saved.is_stub = is_end_of_stub(*last);
}

bool SnapshotPeek::is_done() const {
  const bool is_whole =
      !found_.head.empty() && found_.saved.size > size_of_stub(found_.head.size());
  return is_whole || sections_.is_malformed() || offset_ >= found_.saved.size;
}

StoreStart plan_start(const ReplicaOptions& options, const VersionRange& versions,
                      const std::vector<Record>& records,
                      const std::optional<LoadedSnapshot>& snapshot,
                      std::span<const HeadRow> rows) {
  const bool is_whole = snapshot.has_value() && !snapshot->saved.is_stub;
  if (rows.empty()) return {.loads_snapshot = is_whole};
  std::optional<StoredHead> stored = decode_rows(rows);
  if (!stored.has_value()) {
    return {.refusal =
                "Synod's rows in the database are damaged, or a later release wrote them. Start "
                "that release, or move the database away: the node then fetches another one"};
  }
  const SnapshotHead& head = stored->head;
  std::string why =
      refusal_of_stranger(options, *stored, cluster_of_node(options, records, snapshot));
  if (!why.empty()) return {.refusal = std::move(why)};
  const bool has_state = stored->fields.size() > 0 && !stored->is_distrusted;
  // A snapshot of the same round as a database without a state is the one that replaces it.
  const bool is_behind =
      snapshot.has_value() && (head.round < snapshot->saved.round ||
                               (head.round == snapshot->saved.round && is_whole && !has_state));
  if (!versions.newest.includes(head.version) || (!is_behind && !versions.contains(head.version)))
    return {.refusal = "the database cannot be used: " + refusal(versions, head.version)};
  if (is_behind) return {.loads_snapshot = is_whole};
  return {.stored = LoadedSnapshot{{head.round}, 0, encode_head(head), has_state},
          .fields = std::move(stored->fields)};
}

}  // namespace synod::protocol
