// Finds out whether a file is this descriptor's alone.
#pragma once

namespace synod::posix {

// False if the file has more than `own_names` names, is open or mapped elsewhere, also in this
// process, or if the system does not tell.
[[nodiscard]] bool is_only_holder(int file, unsigned own_names);

}  // namespace synod::posix
