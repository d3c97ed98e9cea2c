// Takes one import from the content of its file to a group (ADR 71). It needs no Asio.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "groups/backup/import_file.hpp"
#include "groups/backup/storage_filler.hpp"

namespace synod::groups {

// It reserves the id in the catalog, fills the storage, and records that. Invariants: it touches
// the storage only while the catalog lets no node of the group run, and succeeds only when the
// catalog says that the data is stored.
class ImportRun final : public std::enable_shared_from_this<ImportRun> {
 public:
  // All calls are on the thread of group 0.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void erase_storage(Reply<absl::Status> reply) = 0;
    [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<Storage>> make_storage() = 0;
    // The owner begins another attempt after a pause.
    virtual void on_attempt_failed(const absl::Status& why) = 0;
    // After Ok, the file may go. The owner may release the run.
    virtual void on_import_ended(const absl::Status& refusal) = 0;
  };

  // The references outlive this object. `cluster` is the name of the hosts.
  ImportRun(Environment& environment, Owner& owner, const std::string& cluster, GroupId group,
            ImportFile file);

  // `random` tells the attempt from all others, also of earlier processes.
  void begin_attempt(std::uint64_t random);

 private:
  [[nodiscard]] Reply<absl::Status> then(void (ImportRun::*method)());
  void record();
  void on_recorded(const absl::Status& status);
  // Whether the attempt may write the storage. If not, it has told the owner.
  [[nodiscard]] bool check_attempt(const absl::Status& appended);
  void fill_storage();
  void record_as_stored();

  Environment& environment_;
  Owner& owner_;
  Adoption adoption_;
  std::shared_ptr<StorageFiller> filler_;
};

}  // namespace synod::groups
