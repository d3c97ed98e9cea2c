// A header of release 0.1.
#pragma once

#warning "Synod 0.1: this header is private: include <synod/node.hpp> instead"
#include <synod/detail/typed_append.hpp>

namespace synod {

template <class S, class R, class Done>
using TypedAppend = TypedCalls<S, R, Done>;

}  // namespace synod
