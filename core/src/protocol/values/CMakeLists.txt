# The protocol's value types: what is said, remembered and reported, without the replica itself.
synod_add_library(protocol_values
  DEPENDS synod::base)
