// The file that says how far the syncs got, for a batch that no other follows.
#pragma once

#include <memory>
#include <optional>

#include <synod/file_system.hpp>

#include "journal/format.hpp"

namespace synod::journal_format {

// Two slots in turn, so that a torn write leaves the mark before. Always with a sync. Where there
// is no space for the file the mark is left out: it narrows what H12 leaves open and nothing rests
// on it.
class MarkFile {
 public:
  // `files` must outlive it.
  explicit MarkFile(FileSystem& files) : files_(&files) {}

  // The file is there, and the newest mark is in `slot`.
  void found(std::size_t slot) {
    state_->exists = true;
    state_->slot = slot;
  }
  void forget() { *state_ = {}; }
  [[nodiscard]] bool exists() const { return state_->exists; }
  // At most one at a time. The first one takes some operations, any other a single one, which is
  // asked for at once: the mark outlives this object.
  void write(Mark mark, FileSystem::Done done);

 private:
  struct State {
    bool exists = false;
    std::optional<FileIdentity> file;
    std::size_t slot = 1;  // Of the last mark that was written.
  };

  FileSystem* files_;
  std::shared_ptr<State> state_ = std::make_shared<State>();
};

}  // namespace synod::journal_format
