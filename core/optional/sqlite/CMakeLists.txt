if(SYNOD_SQLITE)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp checks/*.cpp entry/*.cpp functions/*.cpp)
  synod_add_library(sqlite SOURCES ${sources}
                    DEPENDS synod::base absl::statusor absl::function_ref cereal::cereal
                    PRIVATE_DEPENDS synod::checksum SQLite3::SQLite3 Threads::Threads absl::cleanup absl::strings)
  # SQLite's header declares the hook only with this.
  target_compile_definitions(synod_sqlite PRIVATE SQLITE_ENABLE_PREUPDATE_HOOK)
  # SQLite keeps calling the allocator of copy_meter.cpp, so dlclose() must not unload a module that has it.
  target_link_options(synod_sqlite INTERFACE $<$<NOT:$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>>:LINKER:-z,nodelete>)
endif()
