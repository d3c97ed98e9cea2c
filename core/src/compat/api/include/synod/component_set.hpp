// A header of release 0.1.
#pragma once

#warning "Synod 0.1: <synod/component_set.hpp> is not for applications: include <synod/node.hpp> instead"
#include <synod/detail/component_set.hpp>
