# Installs the headers, the libraries and what find_package(synod) needs. Included last, when every
# library is known.
include(CMakePackageConfigHelpers)

get_property(libraries GLOBAL PROPERTY SYNOD_LIBRARIES)
get_property(decorations GLOBAL PROPERTY SYNOD_DECORATIONS)
set(destination ${CMAKE_INSTALL_LIBDIR}/cmake/synod)

if(SYNOD_SHARED)
  include(SynodShared)
  list(APPEND libraries synod_shared)
endif()
set(tools synod-journal synod-replay synod-simulate)
if(SYNOD_COMMAND)
  list(APPEND tools synod-command)
endif()
if(TARGET synod-sqlite)
  list(APPEND tools synod-sqlite)
endif()
set(installed ${libraries} ${tools})
if(TARGET synod-calculator)
  list(APPEND installed synod-calculator)
endif()
add_custom_target(synod_installed DEPENDS ${installed})
list(APPEND libraries synod_synod)

# The project's scripts build only what they run, so an installation first builds the rest.
if(PROJECT_IS_TOP_LEVEL)
  install(CODE "execute_process(COMMAND \"${CMAKE_COMMAND}\" --build \"${PROJECT_BINARY_DIR}\" --config \"$<CONFIG>\"
                                --target synod_installed COMMAND_ERROR_IS_FATAL ANY)" ALL_COMPONENTS)
endif()

install(TARGETS ${tools} RUNTIME COMPONENT tools)
if(SYNOD_COMMAND AND NOT CMAKE_CROSSCOMPILING)
  add_custom_command(OUTPUT synod.1 synod.bash DEPENDS synod-command
    COMMAND synod-command manual > synod.1
    COMMAND synod-command completion > synod.bash)
  add_custom_target(synod_manual ALL DEPENDS synod.1)
  add_dependencies(synod_installed synod_manual)
  install(FILES ${PROJECT_BINARY_DIR}/synod.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT tools)
  install(FILES ${PROJECT_BINARY_DIR}/synod.bash
          DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT tools)
endif()
if(TARGET synod-calculator)
  install(TARGETS synod-calculator RUNTIME COMPONENT calculator)
  install(FILES examples/calculator/deploy/synod-calculator.service DESTINATION lib/systemd/system COMPONENT calculator)
  install(FILES examples/calculator/deploy/synod-calculator.conf DESTINATION lib/sysusers.d COMPONENT calculator)
  # The settings of the prefix /usr belong in /etc. A file that is there already has been edited.
  install(CODE "set(sample \"${PROJECT_SOURCE_DIR}/examples/calculator/deploy/config.toml\")" COMPONENT calculator)
  install(CODE [[
    string(REGEX REPLACE "/usr/?$" "" root "${CMAKE_INSTALL_PREFIX}")
    if(NOT EXISTS "$ENV{DESTDIR}${root}/etc/synod-calculator/config.toml")
      file(INSTALL "${sample}" DESTINATION "${root}/etc/synod-calculator")
    endif()]] COMPONENT calculator)
endif()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME development)
install(TARGETS ${libraries} EXPORT synodTargets LIBRARY COMPONENT runtime NAMELINK_COMPONENT development)
synod_install_without_lto(${libraries})
if(SYNOD_SHARED)
  install(FILES ${PROJECT_BINARY_DIR}/synod.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
endif()
install(DIRECTORY core/include/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} FILES_MATCHING PATTERN "*.hpp")
foreach(decoration IN LISTS decorations)
  install(DIRECTORY decorations/${decoration}/include/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}
          FILES_MATCHING PATTERN "*.hpp")
endforeach()
install(EXPORT synodTargets NAMESPACE synod:: DESTINATION ${destination})

# Which third-party packages the libraries link.
set(SYNOD_DEPENDENCIES ISAL cereal)
if(SYNOD_IO_URING)
  list(APPEND SYNOD_DEPENDENCIES Uring)
endif()
if(SYNOD_TLS OR SYNOD_HTTP)
  list(APPEND SYNOD_DEPENDENCIES OpenSSL)
endif()
if(SYNOD_HTTP)
  list(APPEND SYNOD_DEPENDENCIES simdjson)
endif()
if(SYNOD_MONITOR)
  list(APPEND SYNOD_DEPENDENCIES prometheus-cpp MicroHttpd)
endif()
list(TRANSFORM libraries REPLACE "^synod_" "" OUTPUT_VARIABLE SYNOD_COMPONENTS)
string(REPLACE ";" " " SYNOD_DEPENDENCIES "${SYNOD_DEPENDENCIES}")
string(REPLACE ";" " " SYNOD_COMPONENTS "${SYNOD_COMPONENTS}")
configure_package_config_file(core/cmake/synodConfig.cmake.in ${CMAKE_CURRENT_BINARY_DIR}/synodConfig.cmake
                              INSTALL_DESTINATION ${destination})
# A project that asks for an earlier release gets this one: the documented names stay.
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/synodConfigVersion.cmake
                                 COMPATIBILITY AnyNewerVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/synodConfig.cmake
              ${CMAKE_CURRENT_BINARY_DIR}/synodConfigVersion.cmake
              core/cmake/FindISAL.cmake core/cmake/FindAsio.cmake core/cmake/FindMicroHttpd.cmake
              core/cmake/FindRocksDB.cmake core/cmake/FindUring.cmake core/cmake/SynodSqliteTarget.cmake
              core/cmake/SynodToolchain.cmake
        DESTINATION ${destination})
install(FILES LICENSE README.md CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT tools)
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT tools
        FILES_MATCHING REGEX "\\.(md|webp|svg|yml|json)$" PATTERN site EXCLUDE)

if(PROJECT_IS_TOP_LEVEL AND SYNOD_SHARED)
  include(SynodPackages)
endif()
