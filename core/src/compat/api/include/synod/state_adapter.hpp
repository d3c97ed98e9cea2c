// A header of release 0.1.
#pragma once

#warning "Synod 0.1: <synod/state_adapter.hpp> is not for applications: include <synod/node.hpp> instead"
#include <synod/detail/state_adapter.hpp>
