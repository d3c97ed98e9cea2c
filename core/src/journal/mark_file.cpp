#include "journal/mark_file.hpp"

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace synod::journal_format {

void MarkFile::plan_file(const std::string& name, std::vector<Step>& steps) {
  if (state_->is_to_be_replaced) {
    state_->file.reset();
    files_->remove(name, [](const absl::Status& /*only a failed attempt leaves one*/) {});
    steps.emplace_back(std::bind_front(&FileSystem::create, files_, name, kMarkFileBytes));
  } else if (!state_->exists) {
    steps.push_back([files = files_, name, state = state_](FileSystem::Done next) {
      files->create(name, kMarkFileBytes,
                    [state, next = std::move(next)](absl::Status made) mutable {
                      state->exists = made.ok();
                      next(std::move(made));
                    });
    });
  }
  if (state_->missing_bytes > 0) {
    steps.push_back([files = files_, name, state = state_](FileSystem::Done next) {
      const auto zeros = std::make_shared<Bytes>(state->missing_bytes);
      files->write(name, kMarkFileBytes - zeros->size(), *zeros, false,
                   [zeros, state, next = std::move(next)](absl::Status written) mutable {
                     if (written.ok()) state->missing_bytes = 0;
                     next(std::move(written));
                   });
    });
  }
  if (!state_->file.has_value()) {
    steps.push_back([files = files_, name, state = state_](FileSystem::Done next) {
      files->identify(
          name, [state, next = std::move(next)](const absl::StatusOr<FileIdentity>& found) mutable {
            if (found.ok()) state->file = *found;
            next(found.status());
          });
    });
  }
}

void MarkFile::write(Mark mark, FileSystem::Done done) {
  const bool replaces = state_->is_to_be_replaced;
  const std::string name(replaces ? kUnfinishedMarkName : kMarkName);
  const std::size_t slot = 1 - state_->slot;
  std::vector<Step> steps;
  plan_file(name, steps);
  steps.push_back([files = files_, name, state = state_, mark = std::move(mark),
                   offset = slot * kMarkSlotBytes](FileSystem::Done next) mutable {
    mark.file = *state->file;
    auto bytes = std::make_shared<Bytes>(kMarkSlotBytes);
    put(mark, *bytes);
    const std::span<const std::byte> content(*bytes);
    files->write(
        name, offset, content, true,
        [bytes, next = std::move(next)](absl::Status status) mutable { next(std::move(status)); });
  });
  if (replaces) {
    steps.emplace_back(std::bind_front(&FileSystem::rename, files_, name, std::string(kMarkName)));
  }
  run_in_turn(std::move(steps),
              [state = state_, slot, done = std::move(done)](const absl::Status& status) mutable {
                if (status.ok()) *state = {.exists = true, .file = state->file, .slot = slot};
                const bool no_space = absl::IsResourceExhausted(status) && !state->exists;
                done(no_space ? absl::OkStatus() : status);
              });
}

}  // namespace synod::journal_format
