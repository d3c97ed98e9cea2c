# Most of it are templates over the application's types, in the public headers.
synod_add_library(state
  SOURCES component_set.cpp guarded_archive.cpp state_adapter.cpp
  DEPENDS synod::protocol_values synod::base cereal::cereal)
