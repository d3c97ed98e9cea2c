// Includes every public header. names.inc uses every public name and signature that the earlier
// releases lack, so a missing name, a changed signature or a new pure virtual function fails the
// build.
#include "../../0.2/api/names.hpp"

#include "names.inc"
