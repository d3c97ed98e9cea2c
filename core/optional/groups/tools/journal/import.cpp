// synod-journal import: makes a stopped cluster a group of a host.
#include <algorithm>
#include <filesystem>
#include <utility>

#include "groups/backup/first_memory.hpp"
#include "groups/backup/import_file.hpp"
#include "groups/backup/offline_catalog.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/group_commands.hpp"
#include "tools/journal/shared_journal.hpp"
#include "tools/journal/survivors.hpp"
#include "tools/journal/violation.hpp"

namespace synod::tools {
namespace {

class NoOutput final : public Output {
 public:
  void write(Stream /*stream*/, std::string_view /*text*/) override {}
  void set(Fields /*fields*/) override {}
  void add(const char* /*list*/, Fields /*fields*/) override {}
};

class ClusterImport {
 public:
  ClusterImport(const GroupImport& call, Output& output)
      : call_(call),
        output_(output),
        group_(call.group),
        folder_(std::filesystem::path(call.into) / groups::kImportsFolder) {}

  absl::Status run();

 private:
  absl::Status read_host();
  // The directories that are not retired yet.
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> find_active(const std::string& note) const;
  [[nodiscard]] absl::StatusOr<protocol::Salvage::Result> read_cluster(Output& output) const;
  [[nodiscard]] Cluster choose_members() const;
  void print_steps();

  const GroupImport& call_;
  Output& output_;
  groups::GroupId group_;
  std::filesystem::path folder_;
  journal_format::Owner host_;
  groups::OfflineCatalog catalog_;
};

absl::Status ClusterImport::read_host() {
  if (std::error_code error; !std::filesystem::is_directory(call_.into + "/machines", error)) {
    return about(call_.into, absl::FailedPreconditionError(
                                 "is not the directory of a host: start the machines once"));
  }
  NoOutput silent;
  Survivors machines(silent);
  if (absl::Status status = machines.add(call_.into + "/machines"); !status.ok()) return status;
  host_ = machines.first();
  const protocol::Salvage::Result log = machines.finish(host_.node);
  if (!log.refusal.empty()) {
    return about(call_.into, absl::DataLossError("has no whole catalog: let the machine catch up"));
  }
  if (absl::Status status = catalog_.load(log.memory); !status.ok())
    return about(call_.into, status);
  const groups::Catalog& catalog = catalog_.catalog();
  if (catalog.find(group_) == nullptr && !catalog.is_removed(group_)) return absl::OkStatus();
  return absl::AlreadyExistsError(groups::describe(group_) +
                                  (catalog.is_removed(group_) ? " was removed" : " exists") +
                                  ", and an id serves only once: choose another one");
}

absl::StatusOr<std::vector<std::string>> ClusterImport::find_active(const std::string& note) const {
  std::vector<std::string> active;
  for (const std::string& source : call_.sources) {
    std::error_code error;
    if (is_host_directory(source) || is_archive_of_groups(source)) {
      return about(source, absl::FailedPreconditionError("belongs to a host of groups already"));
    }
    if (!std::filesystem::is_directory(source, error)) continue;
    const std::string found = journal_format::first_line_of_note(source);
    if (!std::filesystem::exists(std::filesystem::path(source) / journal_format::kViolationName,
                                 error)) {
      active.push_back(source);
    } else if (found != note) {
      const bool is_retired = found.starts_with(kRetiredNote);
      return about(source, absl::FailedPreconditionError(
                               is_retired ? printable_text(found)
                                          : "has had a violation: recover the cluster first"));
    }
  }
  return active;
}

absl::StatusOr<protocol::Salvage::Result> ClusterImport::read_cluster(Output& output) const {
  Survivors survivors(output);
  for (const std::string& source : call_.sources) {
    if (absl::Status status = survivors.add(source); !status.ok()) return status;
  }
  protocol::Salvage::Result result = survivors.finish(host_.node);
  if (!result.refusal.empty()) return absl::DataLossError(result.refusal);
  for (const std::string& copy : survivors.roll_call().copies()) {
    output.print_line("- " + copy +
                      " is a copy. It must be made after the node's stop. Delete its original, "
                      "which could run again.");
  }
  const RollCall::Verdict verdict = survivors.roll_call().verdict(output);
  if (verdict == RollCall::Verdict::kQuorum || call_.is_forced) return result;
  if (verdict == RollCall::Verdict::kAllInVain) {
    return absl::DataLossError(
        "the directories of all members are given, but those that count are no quorum, so "
        "acknowledged entries may be missing. Accept that risk with --force");
  }
  return absl::DataLossError(
      "the directories are no quorum, so acknowledged entries may be missing. Add those of other "
      "members. If these nodes were removed, add a new backup. Or accept the loss with --force");
}

// A state without a Membership can never have other members, so they are chosen now.
Cluster ClusterImport::choose_members() const {
  const groups::Catalog& catalog = catalog_.catalog();
  std::set<std::pair<std::int64_t, NodeId>> by_load = {{-1, host_.node}};
  for (const Member& machine : catalog_.machines().members) {
    if (machine.id == host_.node || catalog.drains().contains(machine.id)) continue;
    const auto load = catalog.loads().find(machine.id);
    by_load.emplace(load != catalog.loads().end() ? load->second.copies : 0, machine.id);
  }
  Cluster cluster;
  const auto crowding = [&](const auto& each) {
    return groups::crowding_of(each.second, cluster.members, catalog.domains());
  };
  while (cluster.members.size() < call_.copies && !by_load.empty()) {
    const auto best = std::ranges::min_element(by_load, {}, crowding);
    cluster.members.push_back({by_load.extract(best).value().second});
  }
  std::ranges::sort(cluster.members, {}, &Member::id);
  return cluster;
}

void ClusterImport::print_steps() {
  const std::string file = folder_ / groups::import_name(group_);
  output_.print_line("\nThe old directories are retired, and " + file + " has their data.\nStart " +
                     groups::machine_name(host_.node) + ": it makes " + groups::describe(group_) +
                     " of that file, and the other members fetch it.\n"
                     "Keep the old directories until all members vote.");
  output_.set({{"group", call_.group}, {"path", file}});
}

// The sources are retired first, so the data never runs in two places (H25).
absl::Status ClusterImport::run() {
  if (absl::Status status = read_host(); !status.ok()) return status;
  std::error_code error;
  const std::string note =
      std::string(kRetiredNote) + ": its data is " + groups::describe(group_) + " in " +
      printable_text(std::filesystem::canonical(call_.into, error).string(), ' ');
  const absl::StatusOr<std::vector<std::string>> active = find_active(note);
  if (!active.ok()) return active.status();
  const std::string name = groups::import_name(group_);
  if (std::filesystem::exists(folder_ / name, error)) {
    const bool is_repeat =
        active->empty() && std::ranges::any_of(call_.sources, [&error](const std::string& source) {
          return std::filesystem::is_directory(source, error);
        });
    if (!is_repeat) return about(folder_ / name, absl::AlreadyExistsError("has this id already"));
    print_steps();
    return absl::OkStatus();
  }
  if (absl::Status status = read_cluster(output_).status(); !status.ok()) return status;
  const std::string text = note + "\nIt has had no violation. Do not start a node with it.\n";
  for (const std::string& directory : *active) {
    absl::Status status = write_whole_file(directory, std::string(journal_format::kViolationName),
                                           std::as_bytes(std::span(text)));
    if (!status.ok()) return status;
  }
  // A node may have run between the first reading and its retirement.
  NoOutput silent;
  absl::StatusOr<protocol::Salvage::Result> log = read_cluster(silent);
  if (!log.ok()) return log.status();
  groups::ImportFile file{{host_.cluster, call_.kind, call_.copies}, std::move(log->memory)};
  file.label.genesis = groups::replace_founders(file.memory, choose_members());
  absl::Status status = about(folder_, groups::write_import(folder_, name, file));
  if (!status.ok()) return status;
  output_.print_line("\nTogether they hold the log up to round " + to_string(log->last) +
                     ". The group begins with " +
                     std::to_string(file.label.genesis.members.size()) + " members.");
  output_.set({{"last_round", log->last.value()}});
  print_steps();
  return absl::OkStatus();
}

}  // namespace

absl::Status import_cluster(const GroupImport& call, Output& output) {
  return ClusterImport(call, output).run();
}

}  // namespace synod::tools
