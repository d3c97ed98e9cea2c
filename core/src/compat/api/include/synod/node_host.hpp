// A header of release 0.1.
#pragma once

#warning "Synod 0.1: include <synod/node.hpp> instead of <synod/node_host.hpp>"
#include <synod/node.hpp>
