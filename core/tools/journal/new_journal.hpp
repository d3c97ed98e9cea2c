// Writes the journal with which a node begins after a recovery or a migration.
#pragma once

#include <absl/status/status.h>

#include <synod/journal.hpp>

#include "protocol/members/salvage.hpp"
#include "tools/journal/disk.hpp"

// FailedPrecondition unless the directory is empty, or does not exist.
[[nodiscard]] absl::Status check_is_new(Disk& disk);
// Requires: the directory is empty, or does not exist. After an error, no node may start with it.
[[nodiscard]] absl::Status write_new_journal(Disk& disk, const synod::JournalOptions& options,
                                             synod::protocol::Salvage::Memory memory);
