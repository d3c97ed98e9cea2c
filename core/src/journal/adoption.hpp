// Makes a copy of a journal count as the original, if the operator vouches for it.
//
// A copy does not show whether the node ran on after it was made. The person who adopts it vouches
// that the node did not, neither with the original nor with an empty directory.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/file_system.hpp>

#include "journal/copies.hpp"
#include "journal/format.hpp"

namespace synod::journal_format {

enum class AdoptionMode : std::uint8_t { kLook, kAdopt };

struct Adoption {
  Owner owner;
  Incarnation incarnation;
  RoundNum last_round;
  bool is_a_copy = false;  // Otherwise there is nothing to adopt.
  std::vector<CopiedFile> copied;
  // A start set the copy aside and began a new memory, which never voted. Adoption removes it.
  bool brings_back = false;
  bool is_shared = false;  // Then `last_round` means nothing.
};

// Locks and checks the directory. With kAdopt, writes each segment's present file identity into its
// header. After an interruption the journal is still a copy, and the caller can try again.
//
// FailedPrecondition: in use, or of another version, or there are two copies, or a memory that may
// have voted is in the place of the copy. DataLoss: the copy is not whole. NotFound: there is no
// journal. Then nothing is changed. `files` must outlive it.
void adopt(FileSystem& files, AdoptionMode mode,
           absl::AnyInvocable<void(absl::StatusOr<Adoption>)> done);

}  // namespace synod::journal_format
