#include "groups/backup/import_run.hpp"

#include <functional>
#include <utility>

#include "groups/catalog/catalog.hpp"

namespace synod::groups {
namespace {

ClusterId identity_of_import(const std::string& cluster, GroupId group, const ImportLabel& label) {
  return identity_of(ClusterId::of(GroupRecord().name(group, cluster)), label.genesis);
}

}  // namespace

ImportRun::ImportRun(Environment& environment, Owner& owner, const std::string& cluster,
                     GroupId group, ImportFile file)
    : environment_(environment),
      owner_(owner),
      adoption_{.group = group,
                .machine = file.label.genesis.survivor->member.id,
                .plan = {.kind = file.label.kind, .copies = file.label.copies},
                .cluster = "",
                .identity = identity_of_import(cluster, group, file.label),
                .groups_max = UINT64_MAX,
                .members = file.label.genesis.cluster().members},
      filler_(std::make_shared<StorageFiller>(environment, group, std::move(file.memory))) {}

Reply<absl::Status> ImportRun::then(void (ImportRun::*method)()) {
  return back_at_machine<absl::Status>(
      environment_, weak_from_this(), [this, method](const absl::Status& status) {
        status.ok() ? (this->*method)() : owner_.on_attempt_failed(status);
      });
}

void ImportRun::begin_attempt(std::uint64_t random) {
  adoption_.attempt = random | 1;
  adoption_.is_stored = false;
  record();
}

void ImportRun::record() {
  environment_.append(entry_of({adoption_}), back_at_machine<absl::Status>(
                                                 environment_, weak_from_this(),
                                                 std::bind_front(&ImportRun::on_recorded, this)));
}

void ImportRun::on_recorded(const absl::Status& status) {
  if (check_attempt(status)) owner_.erase_storage(then(&ImportRun::fill_storage));
}

// The catalog tells a refusal from an append that has failed.
bool ImportRun::check_attempt(const absl::Status& appended) {
  const Catalog* const catalog = environment_.catalog();
  const GroupRecord* const known = catalog != nullptr ? catalog->find(adoption_.group) : nullptr;
  const bool is_own = known != nullptr && known->identity == adoption_.identity;
  if (catalog != nullptr && !is_own && (known != nullptr || catalog->is_removed(adoption_.group))) {
    owner_.on_import_ended(absl::AlreadyExistsError(
        "this id is in use, or was removed. To choose another one, rename the file"));
  } else if (!appended.ok()) {
    owner_.on_attempt_failed(appended);
  } else if (is_own && known->import_attempt == 0) {
    owner_.on_import_ended(absl::OkStatus());
  } else if (!is_own || adoption_.is_stored || known->import_attempt != adoption_.attempt) {
    owner_.on_attempt_failed(absl::AbortedError("the catalog has changed meanwhile"));
  } else {
    return true;
  }
  return false;
}

// If the group has been removed meanwhile, the machine expects no storage.
void ImportRun::fill_storage() {
  if (!check_attempt(absl::OkStatus())) return;
  filler_->fill(owner_.make_storage(), then(&ImportRun::record_as_stored));
}

void ImportRun::record_as_stored() {
  adoption_.is_stored = true;
  record();
}

}  // namespace synod::groups
