#include "journal/backup/pruning.hpp"

#include <algorithm>
#include <utility>

namespace synod::journal_format {
namespace {

// Judges the newest backup that is left, and counts it if it stays.
bool spares(Pruning& pruning, const absl::StatusOr<Bytes>& beginning) {
  const auto found = beginning.ok() ? pruning.recognize(*beginning) : std::nullopt;
  if (!found.has_value()) return true;
  const bool is_better = *found > pruning.best;
  pruning.best = std::max(pruning.best, *found);
  if (pruning.keep == 0) return is_better;
  --pruning.keep;
  return true;
}

}  // namespace

void prune_backups(Pruning pruning, FileSystem::Done done) {
  if (pruning.names.size() <= pruning.keep) return done(absl::OkStatus());
  FileSystem& files = pruning.files;
  const std::uint64_t bytes = pruning.beginning_bytes;
  const std::string name = std::move(pruning.names.back());
  pruning.names.pop_back();
  auto judge = [&files, name, rest = std::move(pruning),
                done = std::move(done)](const absl::StatusOr<Bytes>& beginning) mutable {
    if (spares(rest, beginning)) return prune_backups(std::move(rest), std::move(done));
    files.remove(
        name, [older = std::move(rest), end = std::move(done)](const absl::Status& status) mutable {
          status.ok() ? prune_backups(std::move(older), std::move(end)) : end(status);
        });
  };
  files.read_part(name, 0, bytes, std::move(judge));
}

}  // namespace synod::journal_format
