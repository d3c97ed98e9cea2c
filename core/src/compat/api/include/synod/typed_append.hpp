// A header of release 0.1.
#pragma once

#warning "Synod 0.1: <synod/typed_append.hpp> is not for applications: include <synod/node.hpp> instead"
#include <synod/detail/typed_append.hpp>
