# Most of it are templates over the application's types, in the public headers.
synod_add_library(state
  DEPENDS synod::protocol_values synod::base cereal::cereal)
