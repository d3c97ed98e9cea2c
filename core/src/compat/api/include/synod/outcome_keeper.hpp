// A header of release 0.1.
#pragma once

#warning "Synod 0.1: OutcomeKeeper is gone: include <synod/state_machine.hpp> instead"
#include <synod/state_machine.hpp>
