// EVAL and its relatives. The interpreter is in scripts/.
#pragma once

#include "store/commands/command.hpp"

namespace store {

Commands script_commands();

}  // namespace store
