// What `synod journal import` leaves on a simulated machine, and what its process does with that.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "groups/backup/import_run.hpp"
#include "groups/station/station.hpp"
#include "groups/tools/simulate/site.hpp"

namespace synod::groups::simulated {

struct OldCluster {
  std::vector<PlacedEntry> log;  // All of it was acknowledged.
  ImportFile file;               // A snapshot may replace the first part of the log.
};

// A cluster with a few items, which is to become `group` with `members`, at first on `machine`.
[[nodiscard]] OldCluster draw_old_cluster(Site& site, GroupId group, const std::string& kind,
                                          NodeId machine, const Cluster& members);

using ImportFiles = std::map<GroupId, ImportFile>;

// As HostImports, for one life of a machine. The operator takes a refused file away.
class SimulatedImports final : private ImportRun::Owner {
 public:
  // The references outlive this object. It begins at once.
  SimulatedImports(Site& site, simulation::Lane& lane, Environment& environment,
                   JournalStation& station, ImportFiles& files, std::set<GroupId>& stored);

 private:
  void begin_next();

  void erase_storage(Reply<absl::Status> reply) override;
  [[nodiscard]] absl::StatusOr<std::unique_ptr<Storage>> make_storage() override;
  void on_attempt_failed(const absl::Status& why) override;
  void on_import_ended(const absl::Status& refusal) override;

  Site& site_;
  simulation::Lane& lane_;
  Environment& environment_;
  JournalStation& station_;
  ImportFiles& files_;
  std::set<GroupId>& stored_;
  GroupId group_;
  std::shared_ptr<ImportRun> run_;  // Of that group; null after the last one.
};

}  // namespace synod::groups::simulated
