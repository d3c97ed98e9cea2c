// groups::shared_journal(): a SharedJournal on the strand of group 0, for nodes on other strands.
#include <chrono>
#include <functional>
#include <utility>

#include <asio/steady_timer.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/groups/group_storages.hpp>
#include <synod/groups/shared_journal.hpp>
#include <synod/log.hpp>
#include <synod/posix_file_system.hpp>

#include "groups/remote_storage.hpp"
#include "host/shared/descriptor_watch.hpp"
#include "host/shared/system_seed.hpp"
#include "journal/migration_advice.hpp"

namespace synod::groups {
namespace {

// The journal with its files. Use it only on the strand of `context`.
class OpenJournal final : public std::enable_shared_from_this<OpenJournal> {
 public:
  OpenJournal(const std::string& directory, Copies copies, const HostContext& context)
      : files_(directory, std::bind_front(post_to, asio::any_io_executor(context.strand)),
               {.fastest = context.write_path, .watch = watch_on(context.strand)}),
        journal_(files_, std::bind_front(post_to, asio::any_io_executor(context.strand)),
                 {.journal = {.cluster = context.cluster, .node = context.id, .copies = copies},
                  .incarnation = Incarnation(system_seed() | 1u)}),
        pause_(context.strand) {}

  [[nodiscard]] SharedJournal& journal() { return journal_; }
  [[nodiscard]] asio::any_io_executor strand() { return pause_.get_executor(); }

  // Each mark costs a sync. So one serves all groups that ask during the pause after the last one.
  void mark_durable() {
    owes_mark_ = pauses_;
    if (std::exchange(pauses_, true)) return;
    journal_.mark_durable();
    pause_.expires_after(std::chrono::seconds(1));
    pause_.async_wait([weak = weak_from_this()](const asio::error_code& /*error*/) {
      const auto self = weak.lock();
      if (self == nullptr) return;
      self->pauses_ = false;
      if (self->owes_mark_) self->mark_durable();
    });
  }

 private:
  PosixFileSystem files_;
  SharedJournal journal_;
  asio::steady_timer pause_;
  bool pauses_ = false;
  bool owes_mark_ = false;
};

class GroupInJournal final : public RemoteStorage::FarEnd {
 public:
  GroupInJournal(std::weak_ptr<OpenJournal> journal, GroupId group, GroupPast past)
      : weak_(std::move(journal)), group_(group.value()), past_(past) {}

  void open(WriteDone done) override {
    open_ = weak_.lock();
    if (open_ == nullptr) return done(absl::UnavailableError("the shared journal is closed"));
    if (open_->journal().contains(group_)) return done(take_storage());
    opened_ = std::move(done);
    open_->journal().create(
        group_, past_, [this, alive = std::weak_ptr(alive_)](const absl::Status& status) {
          if (alive.expired()) return;
          std::exchange(opened_, nullptr)(status.ok() ? take_storage() : status);
        });
  }
  [[nodiscard]] Storage* storage() override { return storage_.get(); }
  void mark_durable() override {
    if (storage_ != nullptr) open_->mark_durable();
  }

 private:
  absl::Status take_storage() {
    auto storage = open_->journal().open(group_);
    if (!storage.ok()) return storage.status();
    storage_ = *std::move(storage);
    return absl::OkStatus();
  }

  std::weak_ptr<OpenJournal> weak_;
  std::uint64_t group_;
  GroupPast past_;
  std::shared_ptr<OpenJournal> open_;
  std::unique_ptr<Storage> storage_;
  WriteDone opened_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

class SharedStorages final : public GroupStorages {
 public:
  SharedStorages(const std::string& directory, Copies copies)
      : of_machines_(directory + "/machines"), of_groups_(directory + "/groups"), copies_(copies) {}

  StorageFactory of_machines() override {
    return [this, own = journal(of_machines_, copies_)](const HostContext& context) mutable {
      open_ = std::make_shared<OpenJournal>(of_groups_, copies_, context);
      return own(context);
    };
  }

  void start(ListDone done) override {
    open_->journal().load([this, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
      if (!loaded.ok()) return done(journal_format::with_directory(loaded.status(), of_groups_));
      if (!loaded->detail.empty()) {
        write_log({.level = LogLevel::kWarning, .source = of_groups_, .text = loaded->detail});
      }
      std::vector<GroupId> groups;
      for (const std::uint64_t group : open_->journal().groups()) groups.emplace_back(group);
      done(std::move(groups));
    });
  }

  // The application may keep a node, and so its factory, after the host has closed the journal.
  StorageFactory of(GroupId group, bool is_founded) override {
    const GroupPast past = is_founded ? GroupPast::kUnknown : GroupPast::kNone;
    return [weak = std::weak_ptr(open_), far = open_->strand(), group,
            past](const HostContext& node) -> absl::StatusOr<std::unique_ptr<Storage>> {
      return std::make_unique<RemoteStorage>(node.strand, far,
                                             std::make_unique<GroupInJournal>(weak, group, past));
    };
  }

  void erase(GroupId group, EraseDone done) override {
    if (!open_->journal().contains(group.value())) return done(absl::OkStatus());
    open_->journal().remove(group.value(), std::move(done));
  }

 private:
  std::string of_machines_;
  std::string of_groups_;
  Copies copies_;
  std::shared_ptr<OpenJournal> open_;
};

}  // namespace

std::unique_ptr<GroupStorages> shared_journal(const std::string& directory, Copies copies) {
  return std::make_unique<SharedStorages>(directory, copies);
}

}  // namespace synod::groups
