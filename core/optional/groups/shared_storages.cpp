// groups::shared_journal(): a JournalStation in a directory, on the strand of group 0.
#include <filesystem>
#include <system_error>
#include <utility>

#include <synod/groups/group_storages.hpp>
#include <synod/posix_file_system.hpp>

#include "groups/backup/import_file.hpp"
#include "groups/station/remote_storage.hpp"
#include "groups/station/station.hpp"
#include "host/shared/descriptor_watch.hpp"
#include "host/shared/quick_strand.hpp"
#include "host/shared/system_seed.hpp"
#include "journal/set_aside.hpp"

namespace synod::groups {
namespace {

JournalStation::Post poster_to(const Strand& strand) {
  return [quick = std::make_shared<const QuickStrand>(strand)](absl::AnyInvocable<void()> work) {
    quick->post(std::move(work));
  };
}

std::unique_ptr<FileSystem> files_in(const std::string& directory, const HostContext& context) {
  return std::make_unique<PosixFileSystem>(
      directory, poster_to(context.strand),
      PosixOptions{.fastest = context.write_path, .watch = watch_on(context.strand)});
}

bool has_journal_files(const std::string& directory) {
  std::error_code error;
  for (std::filesystem::directory_iterator each(directory, error), end; !error && each != end;
       each.increment(error)) {
    if (journal_format::is_of_a_journal(each->path().filename().string())) return true;
  }
  return false;
}

struct OwnFiles {
  std::unique_ptr<FileSystem> files;
};

// The journal of group 0 on a machine that has lost it, but has kept its groups. As a damaged one,
// it founds nothing (H21). A new catalog would not know which of these groups were removed.
class LostJournal final : private OwnFiles, public Journal {
 public:
  LostJournal(const std::string& directory, Copies copies, const HostContext& context)
      : OwnFiles{files_in(directory, context)},
        Journal(*files, {.cluster = context.cluster, .node = context.id, .copies = copies}),
        detail_(directory +
                " has no journal, although this machine has groups, so it counts as "
                "damaged: the machine waits until the other machines admit it again") {}

  void load(LoadDone done) override {
    Journal::load(
        [detail = detail_, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
          if (loaded.ok() && loaded->memory == MemoryKind::kAbsent) {
            loaded->memory = MemoryKind::kDamaged;
            loaded->detail = detail;
          }
          done(std::move(loaded));
        });
  }

 private:
  std::string detail_;
};

class SharedStorages final : public GroupStorages {
 public:
  SharedStorages(const std::string& directory, Copies copies)
      : directory_(directory),
        of_machines_(directory + "/machines"),
        of_groups_(directory + "/groups"),
        of_imports_(directory + "/" + std::string(kImportsFolder)),
        copies_(copies) {}

  StorageFactory of_machines() override {
    return [this](const HostContext& context) -> absl::StatusOr<std::unique_ptr<Storage>> {
      if (has_journal_files(directory_)) {
        return absl::FailedPreconditionError(
            directory_ +
            " holds the journal of a single node, not a host of groups: name another "
            "directory, and import this one as docs/how-to/groups-backups.md says");
      }
      station_ = std::make_shared<JournalStation>(
          std::make_unique<AsioRuntime>(context.strand), files_in(of_groups_, context),
          poster_to(context.strand),
          SharedJournalOptions{
              .journal = {.cluster = context.cluster, .node = context.id, .copies = copies_},
              .incarnation = Incarnation(system_seed() | 1u)},
          of_groups_);
      if (has_journal_files(of_machines_) || !has_journal_files(of_groups_)) {
        return journal(of_machines_, copies_)(context);
      }
      return std::make_unique<LostJournal>(of_machines_, copies_, context);
    };
  }

  void attach(StorageHooks hooks) override { hooks_ = std::move(hooks); }
  void start(ListDone done) override {
    station_->attach(std::move(hooks_));
    station_->load(std::move(done));
  }

  // The application may keep a node, and so its factory, after the host has closed the journal.
  StorageFactory of(GroupId group, bool is_founded) override {
    return [route = RemoteStorage::Route{station_, station_->inbox(), group, is_founded}](
               const HostContext& node) -> absl::StatusOr<std::unique_ptr<Storage>> {
      NodeTask::Way way = NodeTask::Way::to(node.runtime);
      if (way.strand == nullptr) way = {.strand = std::make_shared<QuickStrand>(node.strand)};
      return std::make_unique<RemoteStorage>(route, std::move(way));
    };
  }

  void erase(GroupId group, EraseDone done) override { station_->erase(group, std::move(done)); }
  [[nodiscard]] std::string imports_folder() const override { return of_imports_; }
  [[nodiscard]] bool has_violation(GroupId group) const override {
    return station_->has_violation(group);
  }
  [[nodiscard]] std::optional<StoredRecords> records_of(GroupId group) const {
    return station_->records_of(group);
  }
  [[nodiscard]] bool scrubs() const override { return true; }
  [[nodiscard]] StorageStatus status() const override {
    return station_ != nullptr ? station_->status() : StorageStatus();
  }

 private:
  std::string directory_;
  std::string of_machines_;
  std::string of_groups_;
  std::string of_imports_;
  Copies copies_;
  StorageHooks hooks_;
  std::shared_ptr<JournalStation> station_;
};

}  // namespace

std::optional<StoredRecords> records_in(const GroupStorages& storages, GroupId group) {
  const auto* const shared = dynamic_cast<const SharedStorages*>(&storages);
  return shared != nullptr ? shared->records_of(group) : std::nullopt;
}

std::unique_ptr<GroupStorages> shared_journal(const std::string& directory, Copies copies) {
  return std::make_unique<SharedStorages>(directory, copies);
}

}  // namespace synod::groups
