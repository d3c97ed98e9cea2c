#include <synod/groups/group_storages.hpp>

#include <filesystem>
#include <system_error>
#include <utility>

#include <absl/strings/numbers.h>

#include "groups/memories.hpp"
#include "journal/format.hpp"

namespace synod::groups {
namespace {

class Memories final : public GroupStorages {
 public:
  StorageFactory of_machines() override { return memory(); }
  void start(ListDone done) override { done(std::vector<GroupId>()); }
  StorageFactory of(GroupId /*group*/, bool /*is_founded*/) override { return memory(); }
  void erase(GroupId /*group*/, EraseDone done) override { done(absl::OkStatus()); }
  [[nodiscard]] bool scrubs() const override { return true; }  // There is no disk to check.
};

// The journal of group 0 holds the lock for all. Listing and erasing block the caller.
class Journals final : public GroupStorages {
 public:
  Journals(std::string directory, Copies copies)
      : directory_(std::move(directory)), copies_(copies) {}

  StorageFactory of_machines() override { return of(GroupId(0), true); }

  void start(ListDone done) override {
    std::vector<GroupId> groups;
    std::error_code error;
    for (std::filesystem::directory_iterator each(directory_, error), end; !error && each != end;
         each.increment(error)) {
      std::uint64_t number = 0;
      const bool is_number = absl::SimpleAtoi(each->path().filename().string(), &number);
      if (is_number && number != 0) groups.emplace_back(number);
    }
    if (!error) return done(std::move(groups));
    done(absl::UnknownError("cannot list " + directory_.string() + ": " + error.message()));
  }

  StorageFactory of(GroupId group, bool /*is_founded*/) override {
    return journal(folder_of(group), copies_);
  }

  void erase(GroupId group, EraseDone done) override {
    std::error_code error;
    std::filesystem::remove_all(folder_of(group), error);
    if (!error) return done(absl::OkStatus());
    done(absl::UnknownError("cannot remove " + folder_of(group) + ": " + error.message()));
  }

  [[nodiscard]] bool has_violation(GroupId group) const override {
    const std::filesystem::path folder = folder_of(group);
    std::error_code error;
    return std::filesystem::exists(folder / journal_format::kViolationName, error);
  }

 private:
  [[nodiscard]] std::string folder_of(GroupId group) const {
    return (directory_ / std::to_string(group.value())).string();
  }

  std::filesystem::path directory_;
  Copies copies_;
};

}  // namespace

bool are_memories(const GroupStorages& storages) {
  return dynamic_cast<const Memories*>(&storages) != nullptr;
}

std::unique_ptr<GroupStorages> memories() { return std::make_unique<Memories>(); }

std::unique_ptr<GroupStorages> journals(std::string directory, Copies copies) {
  return std::make_unique<Journals>(std::move(directory), copies);
}

}  // namespace synod::groups
