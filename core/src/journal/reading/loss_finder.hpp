// Tells what a damaged journal has lost, if its records are not those of one node (ADR 65).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include "journal/reading/careful_reader.hpp"
#include "journal/scan.hpp"

namespace synod::journal_format {

// A start asks it before any file changes, if the chain has holes or lacks its snapshot.
class LossFinder {
 public:
  // False: it cannot tell, so the start sets the journal aside. An error ends the start.
  using Done = absl::AnyInvocable<void(absl::StatusOr<bool>)>;

  virtual ~LossFinder() = default;
  // The arguments are valid until `done`, which may be called inside the call.
  virtual void find(const Scan& scan, const std::vector<std::string>& names, CarefulReader& reader,
                    Done done) = 0;
};

}  // namespace synod::journal_format
