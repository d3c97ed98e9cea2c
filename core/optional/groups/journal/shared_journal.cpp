#include <synod/groups/shared_journal.hpp>

#include <utility>

#include <absl/strings/str_cat.h>

#include "groups/journal/group_storage.hpp"
#include "groups/journal/shared_log.hpp"
#include "journal/steps.hpp"

namespace synod::groups {
namespace shared_format {
namespace {

absl::StatusOr<StoredGroup*> find_unused(SharedLog& log, std::uint64_t id) {
  StoredGroup* const group = log.table().find(id);
  if (group == nullptr) {
    return absl::NotFoundError(absl::StrCat("the shared journal has no group ", id));
  }
  if (!group->is_open && !group->is_being_removed) return group;
  return absl::FailedPreconditionError(absl::StrCat(
      "group ", id, group->is_open ? " is open: destroy its storage first" : " is being removed"));
}

void refuse_later(SharedLog& log, absl::Status why, SharedJournal::Done done) {
  log.post([why = std::move(why), done = std::move(done)]() mutable { done(why); });
}

// The files go only once the removal is durable. If a crash comes between, a start removes them.
void submit_removal(SharedLog& log, StoredGroup& group, SharedJournal::Done done) {
  auto removed = [&log, &group, id = group.creation.group, files = group.files,
                  done = std::move(done)](const absl::Status& status) mutable {
    if (!status.ok()) group.is_being_removed = false;
    if (status.ok() && files != nullptr) files->remove_all();
    if (status.ok()) log.violations().forget(id);
    done(status);
  };
  const ItemLabel label{ItemKind::kRemoval, group.creation.group, log.take_number()};
  log.submit({.item = make_item(label), .done = std::move(removed), .frees_space = true});
}

}  // namespace
}  // namespace shared_format

SharedJournal::SharedJournal(FileSystem& files, Post post, const SharedJournalOptions& options)
    : log_(std::make_shared<shared_format::SharedLog>(files, std::move(post), options)) {}

SharedJournal::~SharedJournal() = default;

void SharedJournal::load(LoadDone done) { log_->load(std::move(done)); }

std::vector<std::uint64_t> SharedJournal::groups() const {
  std::vector<std::uint64_t> listed;
  listed.reserve(log_->table().groups().size());
  for (const auto& [id, group] : log_->table().groups()) listed.push_back(id);
  return listed;
}

bool SharedJournal::contains(std::uint64_t group) const {
  return log_->table().find(group) != nullptr;
}

void SharedJournal::create(std::uint64_t group, GroupPast past, Done done) {
  using shared_format::ItemKind;
  if (contains(group) || !log_->being_created().insert(group).second) {
    const std::string text = absl::StrCat("the shared journal has group ", group, " already");
    return shared_format::refuse_later(*log_, absl::AlreadyExistsError(text), std::move(done));
  }
  const bool replaces = past == GroupPast::kUnknown && log_->header().has_lost_groups;
  const shared_format::ItemLabel label{replaces ? ItemKind::kReplacement : ItemKind::kCreation,
                                       group, log_->take_number()};
  auto created = [log = log_.get(), group,
                  done = std::move(done)](const absl::Status& status) mutable {
    log->being_created().erase(group);
    done(status);
  };
  log_->submit({shared_format::make_item(label), std::move(created)});
}

// The records come first: without their snapshot no node votes with them.
void SharedJournal::import(std::uint64_t group, std::vector<Record> records, SnapshotPtr snapshot,
                           Done done) {
  const bool has_snapshot = snapshot != nullptr;
  WriteBatch batch{std::move(records), has_snapshot, has_snapshot ? snapshot->round : RoundNum(0)};
  using Next = FileSystem::Done;
  std::vector<journal_format::Step> steps;
  steps.emplace_back(
      [this, group](Next next) { create(group, GroupPast::kNone, std::move(next)); });
  steps.emplace_back([this, group, batch = std::move(batch)](Next next) {
    absl::StatusOr<std::unique_ptr<Storage>> opened = open(group);
    if (!opened.ok()) return next(opened.status());
    imports_[group] = *std::move(opened);
    (void)imports_[group]->write(batch, std::move(next));
  });
  if (has_snapshot) {
    steps.emplace_back([this, group, snapshot = std::move(snapshot)](Next next) {
      imports_[group]->save(as_part(snapshot), std::move(next));
    });
  }
  journal_format::run_in_turn(
      std::move(steps), [this, group, done = std::move(done)](const absl::Status& status) mutable {
        if (!absl::IsAlreadyExists(status)) imports_.erase(group);
        done(status);
      });
}

absl::StatusOr<std::unique_ptr<Storage>> SharedJournal::open(std::uint64_t group) {
  const auto stored = shared_format::find_unused(*log_, group);
  if (!stored.ok()) return stored.status();
  return std::make_unique<shared_format::GroupStorage>(log_, **stored);
}

void SharedJournal::remove(std::uint64_t group, Done done) {
  const auto stored = shared_format::find_unused(*log_, group);
  if (!stored.ok()) return shared_format::refuse_later(*log_, stored.status(), std::move(done));
  (*stored)->is_being_removed = true;
  log_->when_settled(**stored,
                     [log = log_.get(), found = *stored, done = std::move(done)]() mutable {
                       shared_format::submit_removal(*log, *found, std::move(done));
                     });
}

void SharedJournal::mark_durable() { log_->mark_durable(); }

void SharedJournal::scrub(std::uint64_t bytes_max, ScrubDone done) {
  log_->scrub(bytes_max, std::move(done));
}

SharedJournalStatus SharedJournal::status() const { return log_->status(); }

}  // namespace synod::groups
