synod_add_library(serve
  SOURCES serve.cpp service_manager.cpp
  DEPENDS synod::client synod::recommended)
add_subdirectory(config)
