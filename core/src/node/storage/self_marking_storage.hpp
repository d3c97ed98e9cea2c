// A storage that needs no call of mark_durable().
#pragma once

#include <synod/storage.hpp>

namespace synod {

// Its node sets no timer for the mark, which would cost a lone append a turn at each member.
class SelfMarkingStorage : public Storage {};

}  // namespace synod
