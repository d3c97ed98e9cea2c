// Paths that differ between clones. Only paths.cpp is compiled with them, so that ccache can share
// the objects of the tests.
#pragma once

namespace synod::paths {

// The top of the source tree.
const char* source_folder();
// The program synod-journal. A test that runs it must depend on its target.
const char* journal_program();

}  // namespace synod::paths
