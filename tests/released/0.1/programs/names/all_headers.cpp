// Uses every public name of release 0.1.
#include "names.hpp"

#include "names.inc"
