// A header of release 0.1.
#pragma once

#warning "Synod 0.1: include <synod/probe.hpp> instead of <synod/probe_names.hpp>"
#include <synod/detail/probe_names.hpp>
