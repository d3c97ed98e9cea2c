#include "paths.hpp"

namespace synod::paths {

const char* source_folder() { return SYNOD_SOURCE_FOLDER; }
const char* journal_program() { return SYNOD_JOURNAL_COMMAND; }

}  // namespace synod::paths
