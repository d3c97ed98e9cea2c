// The file that says how far the syncs got, for a batch that no other follows.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/file_system.hpp>

#include "journal/format.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {

// Writes two slots in turn, each with a sync, so that a torn write leaves the previous mark. Skips
// the mark if there is no space for the file: it only narrows the gap that H12 leaves.
class MarkFile {
 public:
  // `files` must outlive this object.
  explicit MarkFile(FileSystem& files) : files_(&files) {}

  // The file is there with this size, and the newest mark is in `slot`.
  void found(std::size_t bytes, std::size_t slot) {
    state_->exists = true;
    state_->missing_bytes = kMarkFileBytes - std::min(bytes, kMarkFileBytes);
    state_->slot = slot;
  }
  void forget() { *state_ = {}; }
  // The file is gone or short, or cannot be read, and so no part of it can be written. The next
  // write makes another file, which takes its place once it has a mark.
  void replace() { *state_ = {.exists = state_->exists, .is_to_be_replaced = true}; }
  [[nodiscard]] bool exists() const { return state_->exists; }
  [[nodiscard]] bool is_ready() const {
    return state_->file.has_value() && !state_->is_to_be_replaced;
  }
  // Until is_ready(), a write takes several file operations, and must be the only one. Later it
  // takes a single operation, which starts at once, so the write can outlive this object.
  void write(Mark mark, FileSystem::Done done);

 private:
  struct State {
    bool exists = false;
    std::size_t missing_bytes = 0;  // If the file was cut short.
    std::optional<FileIdentity> file = std::nullopt;
    std::size_t slot = 1;  // Of the last mark that was written.
    bool is_to_be_replaced = false;
  };

  // Adds the steps that give the file of this name its full size and its identity.
  void plan_file(const std::string& name, std::vector<Step>& steps);

  FileSystem* files_;
  std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace synod::journal_format
