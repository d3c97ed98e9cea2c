#include "journal/copies.hpp"

#include <memory>
#include <utility>

#include "journal/steps.hpp"

namespace synod::journal_format {

bool is_original(const FileIdentity& written, const FileIdentity& found) {
  if (found.number != written.number) return false;
  return found.born == written.born || (found.has_lost_birth && found.number != 0);
}

void find_copies(FileSystem& files, const std::map<std::string, FileIdentity>& written,
                 absl::AnyInvocable<void(absl::StatusOr<std::vector<CopiedFile>>)> done) {
  auto copied = std::make_shared<std::vector<CopiedFile>>();
  std::vector<Step> steps;
  for (const auto& [name, identity] : written) {
    steps.push_back([&files, name, identity, copied](FileSystem::Done next) {
      files.identify(name, [name, identity, copied, next = std::move(next)](
                               const absl::StatusOr<FileIdentity>& found) mutable {
        if (!found.ok()) return next(found.status());
        if (!is_original(identity, *found)) copied->push_back({name, identity, *found});
        next(absl::OkStatus());
      });
    });
  }
  run_in_turn(std::move(steps),
              [copied, done = std::move(done)](const absl::Status& status) mutable {
                if (!status.ok()) return done(status);
                done(std::move(*copied));
              });
}

std::string explain_copy(const Owner& owner, const std::vector<CopiedFile>& copied) {
  const CopiedFile& first = copied.front();
  return "the directory contains a copy of the journal of " + describe(owner) +
         ". A copy may lack the node's latest votes, so the node starts with an empty journal. If "
         "the other nodes run, do nothing: they admit this node again. If they cannot form a "
         "quorum, stop this node and run `synod-journal adopt DIR` (" +
         first.name + " was written as " + describe(first.written) + ", and is now " +
         describe(first.found) + ")";
}

}  // namespace synod::journal_format
