// Makes the catalog of a journal's directory, at a start.
#pragma once

#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>

#include "journal/follow/catalog.hpp"
#include "journal/survey.hpp"

namespace synod::follow {

struct Surveyed {
  Catalog catalog;
  std::vector<std::string> useless;  // Kept files of another memory, damaged or half removed.
};

// Reads the headers of the files. The catalog lacks a segment that cannot be read, so readers find
// a gap there. The parts must live until `done`, unless their file system goes first.
void survey_catalog(const journal_format::JournalParts& parts, const journal_format::Tail& tail,
                    absl::AnyInvocable<void(Surveyed)> done);

}  // namespace synod::follow
