// synod-journal recover, for the hosts of groups.
#include <algorithm>
#include <utility>

#include <synod/groups/shared_journal.hpp>

#include "groups/backup/offline_catalog.hpp"
#include "groups/tools/journal/group_salvage.hpp"
#include "host/shared/system_seed.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/group_commands.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/journal/recover.hpp"

namespace synod::tools {
namespace {

// Fills a new shared journal. Many groups share each sync.
class NewGroups {
 public:
  NewGroups(const std::string& folder, const JournalOptions& owner)
      : disk_(folder),
        journal_(disk_.files(), std::bind_front(&Disk::post, &disk_),
                 {.journal = owner, .incarnation = Incarnation(system_seed() | 1)}),
        status_(
            disk_.wait<absl::StatusOr<Loaded>>([&](auto done) { journal_.load(done); }).status()) {}

  void add(groups::GroupId group, protocol::Salvage::Memory memory) {
    for (const Record& record : memory.records) bytes_ += size_of(record);
    if (memory.snapshot != nullptr) bytes_ += memory.snapshot->bytes.size();
    waiting_.emplace_back(group, std::move(memory));
    if (bytes_ > (16u << 20)) (void)flush();
  }
  absl::Status flush() {
    bytes_ = 0;
    auto all = std::exchange(waiting_, {});
    if (all.empty() || !status_.ok()) return status_;
    std::size_t open = all.size();
    return disk_.wait<absl::Status>([&](auto done) {
      const auto count = [this, &open, done](const absl::Status& status) {
        status_.Update(status);
        if (--open == 0) done(status_);
      };
      for (auto& [group, memory] : all) {
        journal_.import(group.value(), std::move(memory.records), memory.snapshot, count);
      }
    });
  }

 private:
  Disk disk_;
  groups::SharedJournal journal_;
  absl::Status status_;
  std::vector<std::pair<groups::GroupId, protocol::Salvage::Memory>> waiting_;
  std::uint64_t bytes_ = 0;
};

bool has_backup(const std::vector<const MachineSource*>& sources) {
  return std::ranges::any_of(sources, &MachineSource::is_backup);
}

// Leaves out the directories of other machines: a copy that was settled there may be old.
std::vector<const MachineSource*> members_and_backups(std::vector<const MachineSource*> sources,
                                                      const groups::GroupRecord& record) {
  std::erase_if(sources, [&record](const MachineSource* each) {
    return !each->is_backup && !record.has_member(each->machine);
  });
  return sources;
}

bool has_no_entries(const absl::StatusOr<SalvagedGroup>& salvaged) {
  return salvaged.ok() ? salvaged->log.last == RoundNum(0) : absl::IsNotFound(salvaged.status());
}

class HostRecovery {
 public:
  HostRecovery(const GroupRecovery& call, Output& output)
      : call_(call), output_(output), cluster_(call.cluster) {}

  absl::Status run() {
    absl::Status status = read_sources();
    if (status.ok()) status = check_call();
    if (status.ok()) status = plan();
    if (!status.ok()) return status;
    if (call_.into.has_value()) return about(*call_.into, write(*call_.into));
    output_.print_line(
        "\nNothing was changed. If quorums of the old cluster can still run, start that instead.\n"
        "Otherwise run this command on " +
        groups::machine_name(survivor_) + " with --into NEW_DIR.");
    return absl::OkStatus();
  }

 private:
  using GroupId = groups::GroupId;

  absl::Status read_sources();
  [[nodiscard]] absl::Status check_call() const;
  void take_recoveries(MachineSource& source) const;
  void keep_present_histories(MachineSource& source);
  // The first source that holds the group, or null.
  [[nodiscard]] const MachineSource* holder_of(GroupId group) const;
  // The sources that hold the group, unless --only excludes them.
  [[nodiscard]] std::vector<const MachineSource*> sources_of(GroupId group) const;
  void report_age(GroupId group, RoundNum last);
  absl::Status plan();
  // Returns why the group cannot be recovered; empty if the plan has it.
  std::string plan_group(GroupId group);
  // NotFound: no source holds the group. FailedPrecondition: its copies may be far behind.
  [[nodiscard]] absl::StatusOr<SalvagedGroup> salvage(GroupId group) const;
  void report(GroupId group, const SalvagedGroup& salvaged);
  void begin_empty(GroupId group, const std::string& machines);
  void defer(GroupId group);
  absl::Status write(const std::string& into);

  const GroupRecovery& call_;
  Output& output_;
  std::string cluster_;
  ClusterId name_;
  NodeId survivor_;
  ClusterId identity_;
  std::vector<MachineSource> sources_;
  groups::OfflineCatalog catalog_;
  groups::CatalogChanges changes_;
  std::vector<GroupId> kept_;
  std::uint64_t deferred_ = 0;
};

absl::Status HostRecovery::read_sources() {
  Survivors machines(output_);
  for (const std::string& path : call_.sources) {
    absl::StatusOr<MachineSource> source = read_machine(path, machines, output_);
    if (!source.ok()) return source.status();
    if (sources_.empty()) survivor_ = source->machine;
    if (survivor_ == NodeId()) survivor_ = machines.first().node;
    if (cluster_.empty()) cluster_ = source->cluster;
    sources_.push_back(*std::move(source));
    output_.flush();
  }
  name_ = machines.first().cluster;
  if (name_ == ClusterId()) {
    return absl::DataLossError("no source has the catalog: add a backup, or another directory");
  }
  const protocol::Salvage::Result result = machines.finish(survivor_);
  if (!result.refusal.empty()) return absl::DataLossError("the catalog: " + result.refusal);
  identity_ = result.new_cluster;
  output_.print_line("\nThe catalog of cluster " + to_string(result.old_cluster) +
                     " reaches round " + to_string(result.last) + ".");
  if (!result.holes.empty()) output_.print_line("- Some of its rounds are missing.");
  output_.set(
      {{"old_cluster_id", to_string(result.old_cluster)}, {"last_round", result.last.value()}});
  return about(call_.sources.front(), catalog_.load(result.memory));
}

void HostRecovery::take_recoveries(MachineSource& source) const {
  for (groups::ImportFile& file : source.recoveries) {
    const groups::Restoration& restoration = file.recovery->restoration;
    const groups::GroupRecord* const record = catalog_.catalog().find(restoration.group);
    if (record == nullptr || record->identity != restoration.identity) continue;
    GroupRemains& remains = source.groups[restoration.group];
    const SnapshotPtr snapshot = file.memory.snapshot;
    const RoundNum round = snapshot != nullptr ? snapshot->round : RoundNum();
    remains.logs.push_back({std::move(file.memory.records), round});
    if (snapshot == nullptr) continue;
    remains.snapshots.push_back(
        {round, [snapshot] { return absl::StatusOr<SnapshotPtr>(snapshot); }});
  }
}

// With --only, a source that has nothing of the present history gives its own.
void HostRecovery::keep_present_histories(MachineSource& source) {
  for (const auto& [group, record] : catalog_.catalog().groups()) {
    const auto found = source.groups.find(group);
    if (record.annex.recoveries == 0 || found == source.groups.end()) continue;
    GroupRemains present = found->second;
    drop_other_histories(ClusterId::of(record.name(group, cluster_)), record.identity, present);
    if (!present.logs.empty() || !present.snapshots.empty()) {
      found->second = std::move(present);
    } else if (!call_.only.contains(group.value())) {
      output_.print_line("- " + source.path + " has " + groups::describe(group) +
                         " from before its recovery: only --only takes that.");
      source.groups.erase(found);
    }
  }
}

const MachineSource* HostRecovery::holder_of(GroupId group) const {
  const auto found = std::ranges::find_if(
      sources_, [group](const MachineSource& source) { return source.groups.contains(group); });
  return found != sources_.end() ? &*found : nullptr;
}

std::vector<const MachineSource*> HostRecovery::sources_of(GroupId group) const {
  const auto only = call_.only.find(group.value());
  std::vector<const MachineSource*> holders;
  const groups::GroupRecord* const record = catalog_.catalog().find(group);
  for (const MachineSource& source : sources_) {
    // What it has belongs to a founding that was given up.
    const NodeId machine = source.machine;
    const bool is_left_over = record != nullptr && record->annex.recoveries == 0 &&
                              record->is_uncleared(machine) && !record->has_member(machine);
    if (is_left_over) continue;
    const bool is_used = only == call_.only.end() || source.path == only->second;
    if (is_used && source.groups.contains(group)) holders.push_back(&source);
  }
  return holders;
}

absl::Status HostRecovery::check_call() const {
  if (ClusterId::of(cluster_) != name_) {
    return absl::FailedPreconditionError(
        cluster_.empty() ? "a directory does not contain the cluster's name: add --cluster NAME"
                         : "the sources belong to a cluster with another name than " + cluster_);
  }
  if (catalog_.machines().find(survivor_) == nullptr) {
    return absl::FailedPreconditionError(groups::machine_name(survivor_) +
                                         " was removed: name the source of another one first");
  }
  for (const auto& [group, path] : call_.only) {
    const auto source = std::ranges::find(sources_, path, &MachineSource::path);
    if (source != sources_.end() && source->groups.contains(GroupId(group))) continue;
    return absl::FailedPreconditionError("--only: " + path + " is no source that holds " +
                                         groups::describe(GroupId(group)));
  }
  for (const std::uint64_t number : call_.given_up) {
    const GroupId group(number);
    const groups::Catalog& catalog = catalog_.catalog();
    if (catalog.find(group) != nullptr || catalog.is_removed(group) || holder_of(group) != nullptr)
      continue;
    return absl::FailedPreconditionError("--give-up: no source knows " + groups::describe(group));
  }
  return absl::OkStatus();
}

absl::StatusOr<SalvagedGroup> HostRecovery::salvage(GroupId group) const {
  const groups::GroupRecord& record = *catalog_.catalog().find(group);
  const std::vector<const MachineSource*> holders = sources_of(group);
  const bool is_violated = std::ranges::any_of(
      sources_, [group](const MachineSource& source) { return source.violated.contains(group); });
  if (is_violated && holders.size() > 1) {
    return absl::DataLossError("it has had a violation: choose its history with --only");
  }
  const std::vector<const MachineSource*> members = members_and_backups(holders, record);
  const bool is_trusted =
      call_.only.contains(group.value()) || has_backup(members) || has_settled_copy(group, members);
  const auto outsider = std::ranges::find_if(
      holders, [&record](const MachineSource* each) { return !record.has_member(each->machine); });
  if (!is_trusted && outsider != holders.end() &&
      has_no_entries(salvage_group(group, catalog_.catalog(), cluster_, survivor_, members))) {
    return absl::FailedPreconditionError("no source of a member has its entries, and the copy in " +
                                         (*outsider)->path +
                                         " may be far behind: --only takes that");
  }
  absl::StatusOr<SalvagedGroup> salvaged =
      salvage_group(group, catalog_.catalog(), cluster_, survivor_, holders, call_.leap_to);
  if (!is_trusted && salvaged.ok() && has_no_entries(salvaged)) {
    return absl::FailedPreconditionError("the copy in " + holders.front()->path +
                                         " is new, and had fetched nothing yet: --only takes that");
  }
  return salvaged;
}

// Beside groups from a directory, one without a settled copy is older than the operator may think.
void HostRecovery::report_age(GroupId group, RoundNum last) {
  if (std::ranges::all_of(sources_, &MachineSource::is_backup)) return;
  const std::vector<const MachineSource*> holders =
      members_and_backups(sources_of(group), *catalog_.catalog().find(group));
  if (has_settled_copy(group, holders)) return;
  const bool is_backed_up = has_backup(holders);
  output_.print_line((is_backed_up ? "- Only backups give "
                                   : "- Warning: only copies that may be far behind give ") +
                     groups::describe(group) + ", so its entries after round " + to_string(last) +
                     " are gone.");
  output_.add(is_backed_up ? "from_backups" : "from_new_copies",
              {{"group", group.value()}, {"last_round", last.value()}});
}

void HostRecovery::report(GroupId group, const SalvagedGroup& salvaged) {
  const protocol::Salvage::Result& log = salvaged.log;
  output_.add("groups", {{"group", group.value()},
                         {"last_round", log.last.value()},
                         {"next_round", log.next.value()}});
  report_age(group, log.last);
  for (const std::string& why : salvaged.skipped) output_.print_line("- Skipped " + why);
  const auto print = [&](const std::vector<RoundRange>& ranges, const char* what) {
    for (const auto& [first, last] : ranges) {
      output_.print_line("- In " + groups::describe(group) + ", rounds " + to_string(first) +
                         " to " + to_string(last) + " " + what + ".");
      output_.add("risks", {{"group", group.value()},
                            {"first", first.value()},
                            {"last", last.value()},
                            {"what", what}});
    }
  };
  print(log.unconfirmed, "are not known to be committed");
  print(log.without_effect, "have no effect");
  print(log.holes, "are missing");
}

// The recovered catalog may end between the creation and the founding.
void HostRecovery::begin_empty(GroupId group, const std::string& machines) {
  const std::string why =
      "the catalog ends before its founding, and no source holds it. If it has served, add a newer "
      "source, or name it in --give-up. " +
      machines;
  output_.print_line("- Warning: " + groups::describe(group) + " begins empty: " + why + ".");
  output_.add("empty", {{"group", group.value()}, {"what", why}});
  changes_.emplace_back(groups::Restoration{group, survivor_, ClusterId()});
}

void HostRecovery::defer(GroupId group) {
  ++deferred_;
  output_.add("deferred", {{"group", group.value()}});
  changes_.emplace_back(groups::Deferral{group});
}

std::string HostRecovery::plan_group(GroupId group) {
  const groups::GroupRecord* const record = catalog_.catalog().find(group);
  bool is_missing = false;
  std::string why =
      "a source holds it, but the catalog is too old to know it, so --only cannot take it. Add a "
      "newer backup or directory of any machine, or name its id in --give-up";
  if (record != nullptr && !call_.given_up.contains(group.value())) {
    const absl::StatusOr<SalvagedGroup> salvaged = salvage(group);
    if (salvaged.ok()) {
      report(group, *salvaged);
      kept_.push_back(group);
      return {};
    }
    const bool is_absent = absl::IsNotFound(salvaged.status());
    is_missing = is_absent || absl::IsFailedPrecondition(salvaged.status());
    std::string machines = "Its machines were";
    for (const Member& member : record->members) machines += " " + to_string(member.id);
    if (is_absent && record->identity == ClusterId() && !call_.gives_up_missing) {
      begin_empty(group, machines);
      return {};
    }
    if (is_missing && call_.defers_missing && record->identity != ClusterId()) {
      defer(group);
      return {};
    }
    why = std::string(salvaged.status().message()) + ". " + machines;
  }
  if (!call_.given_up.contains(group.value()) && !(is_missing && call_.gives_up_missing))
    return why;
  const MachineSource* const holder = holder_of(group);
  output_.print_line(
      "- Gave up " + groups::describe(group) +
      (holder != nullptr ? ", although " + holder->path + " holds data of it." : "."));
  output_.add("given_up", {{"group", group.value()}});
  if (record != nullptr) changes_.emplace_back(groups::Removal{group});
  return {};
}

absl::Status HostRecovery::plan() {
  for (MachineSource& source : sources_) {
    take_recoveries(source);
    keep_present_histories(source);
  }
  const groups::Catalog& catalog = catalog_.catalog();
  std::set<GroupId> all;
  for (const auto& [group, record] : catalog.groups()) all.insert(group);
  for (const MachineSource& source : sources_) {
    for (const auto& [group, remains] : source.groups) all.insert(group);
  }
  for (const MachineSource& source : sources_) {
    for (const GroupId group : source.removed) {
      if (all.erase(group) > 0) changes_.emplace_back(groups::Removal{group});
    }
  }
  std::size_t lacking = 0;
  for (const GroupId group : all) {
    const std::string why = catalog.is_removed(group) ? "" : plan_group(group);
    if (why.empty()) continue;
    ++lacking;
    output_.print_line("- Cannot recover " + groups::describe(group) + ": " + why + ".");
    output_.add("missing", {{"group", group.value()}, {"what", why}});
  }
  output_.print_line("The sources hold " + std::to_string(kept_.size()) +
                     " groups. Entries that none of them has are gone, even acknowledged ones.");
  if (deferred_ > 0) {
    output_.print_line(std::to_string(deferred_) +
                       " groups are deferred. Once the new cluster runs, give each machine a "
                       "backup with `synod groups restore deferred BACKUP force`.");
  }
  output_.flush();
  if (lacking == 0) return absl::OkStatus();
  return absl::DataLossError(
      "nothing was written, because " + std::to_string(lacking) +
      " groups cannot be recovered. Add the backups or directories of other machines, choose a "
      "source with --only GROUP=SOURCE, leave them to other machines with --defer, or lose the "
      "groups with --give-up LIST");
}

// Group 0 comes last: a machine without it founds nothing, and starts no group.
absl::Status HostRecovery::write(const std::string& into) {
  Disk directory(into);
  if (absl::Status status = check_is_new(directory); !status.ok()) return status;
  const JournalOptions owner{.cluster = name_, .node = survivor_};
  absl::Status status;
  {
    NewGroups journal(into + "/groups", owner);
    for (auto group = kept_.begin(); group != kept_.end() && status.ok(); ++group) {
      absl::StatusOr<SalvagedGroup> salvaged = salvage(*group);
      status = salvaged.status();
      if (!status.ok()) break;
      changes_.emplace_back(salvaged->restoration);
      journal.add(*group, std::move(salvaged->log.memory));
    }
    status.Update(journal.flush());
  }
  Disk disk(into + "/machines");
  if (status.ok()) status = write_new_journal(disk, owner, catalog_.after(changes_));
  if (!status.ok()) {
    return {status.code(),
            std::string(status.message()) + ". Delete it, and run the command again"};
  }
  const std::string id = to_string(identity_);
  for (const std::string& source : call_.sources) retire_source(source + "/machines", id, output_);
  output_.print_line(
      "\n1. Start " + groups::machine_name(survivor_) + " with " + into + " and the cluster id " +
      id +
      ". It serves the groups.\n"
      "2. Start every other machine with an empty directory and this id. They join once all of\n"
      "   them run, and the groups grow. Until then, new entries are on one disk only.\n"
      "3. Restart the clients.\n"
      "Move all old databases away. Never start a machine with an old directory again.\n\n"
      "cluster_id=" +
      id);
  output_.set({{"cluster_id", id}});
  return absl::OkStatus();
}

}  // namespace

absl::Status recover_groups(const GroupRecovery& call, Output& output) {
  return HostRecovery(call, output).run();
}

}  // namespace synod::tools
