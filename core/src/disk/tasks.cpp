#include "disk/tasks.hpp"

#include <utility>

namespace synod::disk {

Payload fields_of(const StateMachine& state) {
  Bytes bytes;
  ByteWriter(bytes).u32(state.version());
  return state.save(bytes) ? Payload::of(std::move(bytes)) : Payload();
}

bool load_fields(StateMachine& state, const Payload& fields) {
  ByteReader in(fields.bytes());
  state.drop();
  state.set_version(static_cast<StateVersion>(in.u32()));
  return state.load(in.raw(in.left()));
}

}  // namespace synod::disk
