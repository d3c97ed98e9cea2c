# synod::shared: the objects of the static libraries in one shared library, and its pkg-config file.
get_property(parts GLOBAL PROPERTY SYNOD_LIBRARIES)
# Otherwise every program would need both databases at run time.
list(REMOVE_ITEM parts synod_sqlite synod_rocksdb)
# Before 1.0 each minor version has its own binary interface.
set(SYNOD_ABI ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})

add_library(synod_shared SHARED)
add_library(synod::shared ALIAS synod_shared)
set_target_properties(synod_shared PROPERTIES OUTPUT_NAME synod EXPORT_NAME shared LINKER_LANGUAGE CXX
                                              VERSION ${PROJECT_VERSION} SOVERSION ${SYNOD_ABI})
target_compile_features(synod_shared PUBLIC cxx_std_23)
target_include_directories(synod_shared INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_link_libraries(synod_shared PRIVATE ${parts} PUBLIC Asio::asio absl::any_invocable absl::statusor cereal::cereal)
foreach(library IN LISTS parts)
  target_sources(synod_shared PRIVATE $<TARGET_OBJECTS:${library}>)
  target_include_directories(synod_shared INTERFACE
    $<BUILD_INTERFACE:$<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>>)
  get_property(own_definitions TARGET ${library} PROPERTY INTERFACE_COMPILE_DEFINITIONS)
  list(APPEND public_definitions ${own_definitions})
endforeach()
list(REMOVE_DUPLICATES public_definitions)
target_compile_definitions(synod_shared INTERFACE ${public_definitions})
list(JOIN public_definitions " -D" SYNOD_DEFINITIONS)

# Nothing is hidden: the program and the library must share the static objects of Asio and cereal.
file(CONFIGURE OUTPUT synod.map CONTENT "SYNOD_${SYNOD_ABI} { global: *5synod*; };\n")
target_link_options(synod_shared PRIVATE LINKER:--version-script=${CMAKE_CURRENT_BINARY_DIR}/synod.map)

# Relative paths, because `cmake --install --prefix` chooses the prefix later.
file(RELATIVE_PATH SYNOD_LIB_TO_INCLUDE ${CMAKE_INSTALL_FULL_LIBDIR} ${CMAKE_INSTALL_FULL_INCLUDEDIR})
configure_file(core/cmake/synod.pc.in synod.pc @ONLY)
