// A header of release 0.1.
#pragma once

#warning "Synod 0.1: <synod/check.hpp> is not for applications: use your own assertions instead"
#include <synod/detail/check.hpp>
