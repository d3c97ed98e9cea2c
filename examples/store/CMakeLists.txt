foreach(part tls monitor delegation ensure_leadership master_leases membership)
  if(NOT TARGET synod::${part})
    message(STATUS "The store is not built: it needs synod::${part}")
    return()
  endif()
endforeach()

# The replicated state.
file(GLOB sources CONFIGURE_DEPENDS resp/*.cpp keys/*.cpp commands/*.cpp)
add_library(store_state STATIC store.cpp ${sources})
target_include_directories(store_state PUBLIC ${PROJECT_SOURCE_DIR}/examples)
target_link_libraries(store_state PUBLIC synod::state synod::membership absl::btree absl::strings)
# A fused multiply-add rounds differently, and only some processors have one.
target_compile_options(store_state PRIVATE -ffp-contract=off)
synod_compile_options(store_state)

# The conversations with clients, without I/O.
file(GLOB sources CONFIGURE_DEPENDS server/*.cpp)
add_library(store_server STATIC ${sources})
target_link_libraries(store_server PUBLIC store_state)
synod_compile_options(store_server)

if(NOT SYNOD_EXAMPLES)
  return()  # The fuzz targets need only the libraries.
endif()
file(GLOB sources CONFIGURE_DEPENDS node/*.cpp)
synod_add_executable(synod-store
  SOURCES main.cpp ${sources}
  DEPENDS store_server examples_common synod::config)
