# Most of it are templates over the application's types, in the public headers.
file(GLOB sources CONFIGURE_DEPENDS *.cpp old_data/*.cpp)
synod_add_library(state
  SOURCES ${sources}
  DEPENDS synod::protocol_values synod::base cereal::cereal)
