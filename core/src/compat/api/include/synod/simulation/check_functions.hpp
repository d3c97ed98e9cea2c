// A header of release 0.1.
#pragma once

#warning "Synod 0.1: include <synod/simulation/check.hpp> instead of this header"
#include <synod/simulation/detail/check_functions.hpp>
