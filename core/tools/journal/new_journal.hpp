// Writes the journal with which a node begins after a recovery or a migration.
#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>

#include <synod/journal.hpp>

#include "protocol/members/salvage.hpp"
#include "tools/journal/disk.hpp"

using TakeBytes = absl::FunctionRef<absl::Status(std::span<const std::byte>)>;

// The sections between the head of a snapshot and its seal, which may be too large for the memory.
struct StreamedState {
  std::uint64_t bytes_min = 0;
  // Hands them over in order. An error means that what it has handed over must not be used.
  std::function<absl::Status(TakeBytes)> read = nullptr;
};

// FailedPrecondition unless the directory is empty, or does not exist.
[[nodiscard]] absl::Status check_is_new(Disk& disk);
// Requires: the directory is empty, or does not exist. After an error, no node may start with it.
// If `state` is given, the snapshot in `memory` must end after its head.
[[nodiscard]] absl::Status write_new_journal(Disk& disk, const synod::JournalOptions& options,
                                             synod::protocol::Salvage::Memory memory,
                                             const StreamedState& state = {});
