// A header of release 0.1.
#pragma once

#warning "Synod 0.1: include <synod/request_options.hpp> instead of <synod/append_options.hpp>"
#include <synod/request_options.hpp>
