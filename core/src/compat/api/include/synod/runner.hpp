// A header of release 0.1.
#pragma once

#warning "Synod 0.1: Runner is private: include <synod/node.hpp> instead, and use synod::Node"
#include <synod/node.hpp>
