// A header of release 0.1.
#pragma once

#warning "Synod 0.1: <synod/bound_handler.hpp> is not for applications: include <synod/node.hpp> instead"
#include <synod/detail/bound_handler.hpp>
