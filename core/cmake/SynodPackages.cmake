# Debian packages, one for each component of the installation: see docs/how-to/install.md.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "The Synod authors" CACHE STRING "The maintainer that the packages name")
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_GENERATE_SHLIBS ON)

# Debian 12's libstdc++ is too old for programs of GCC 16. So the package of the shared library has a private copy of
# GCC's two runtime libraries, and each program and the shared library look there first. Only the packages get the copy.
set(private_folder ${CMAKE_INSTALL_LIBDIR}/synod-${SYNOD_ABI})
set(gcc_runtime ${PROJECT_BINARY_DIR}/gcc-runtime)
foreach(name libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${name} OUTPUT_VARIABLE original
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  install(CODE "
    file(MAKE_DIRECTORY \"${gcc_runtime}\")
    execute_process(COMMAND \"${CMAKE_STRIP}\" -o \"${gcc_runtime}/${name}\" \"${original}\" COMMAND_ERROR_IS_FATAL ANY)"
    COMPONENT runtime EXCLUDE_FROM_ALL)
  install(FILES ${gcc_runtime}/${name} DESTINATION ${private_folder} COMPONENT runtime EXCLUDE_FROM_ALL)
endforeach()
file(CONFIGURE OUTPUT NOTICE CONTENT [[
These libraries are part of GCC ${CMAKE_CXX_COMPILER_VERSION}, whose sources are at https://gcc.gnu.org. Their copyright belongs to the Free
Software Foundation. Their licence is the GNU GPL, version 3 or later, with the GCC Runtime Library Exception 3.1.
]])
install(FILES ${PROJECT_BINARY_DIR}/NOTICE DESTINATION ${private_folder} COMPONENT runtime EXCLUDE_FROM_ALL)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS ${gcc_runtime})
file(RELATIVE_PATH bin_to_lib ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
set(programs ${installed})
list(REMOVE_ITEM programs ${libraries})
set_property(TARGET ${programs} APPEND PROPERTY INSTALL_RPATH $ORIGIN/${bin_to_lib}/synod-${SYNOD_ABI})
set_property(TARGET synod_shared APPEND PROPERTY INSTALL_RPATH $ORIGIN/synod-${SYNOD_ABI})

set(runtime_package "libsynod${SYNOD_ABI} (= ${PROJECT_VERSION})")
set(CPACK_DEBIAN_RUNTIME_PACKAGE_NAME libsynod${SYNOD_ABI})
set(CPACK_DEBIAN_RUNTIME_DESCRIPTION "The shared library, and the runtime libraries of its compiler.")

set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_NAME libsynod-dev)
set(CPACK_DEBIAN_DEVELOPMENT_DESCRIPTION "Headers, static libraries, and files for CMake and pkg-config.")
set(needed ${runtime_package} libabsl-dev libasio-dev libcereal-dev libisal-dev)
if(SYNOD_IO_URING)
  list(APPEND needed liburing-dev)
endif()
if(SYNOD_TLS OR SYNOD_HTTP)
  list(APPEND needed libssl-dev)
endif()
if(SYNOD_HTTP)
  list(APPEND needed libsimdjson-dev)
endif()
if(SYNOD_MONITOR)
  list(APPEND needed prometheus-cpp-dev libmicrohttpd-dev)
endif()
if(SYNOD_CONFIG)
  list(APPEND needed libspdlog-dev libtomlplusplus-dev)
endif()
list(JOIN needed ", " CPACK_DEBIAN_DEVELOPMENT_PACKAGE_DEPENDS)
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_SUGGESTS "libsqlite3-dev, librocksdb-dev")

set(CPACK_DEBIAN_TOOLS_DESCRIPTION "The command synod, and the documentation.")
set(CPACK_DEBIAN_TOOLS_PACKAGE_DEPENDS ${runtime_package})
set(CPACK_DEBIAN_CALCULATOR_DESCRIPTION "A replicated calculator, as an example of a service.")
set(CPACK_DEBIAN_CALCULATOR_PACKAGE_DEPENDS ${runtime_package})
set(CPACK_DEBIAN_CALCULATOR_PACKAGE_RECOMMENDS synod-tools)
# An upgrade keeps the user's changes to these files.
file(CONFIGURE OUTPUT calculator/conffiles CONTENT "/etc/synod-calculator/config.toml\n")
set(CPACK_DEBIAN_CALCULATOR_PACKAGE_CONTROL_EXTRA ${PROJECT_BINARY_DIR}/calculator/conffiles)

# CMake also knows a component "Unspecified", which has no files.
set(CPACK_COMPONENTS_ALL runtime development tools)
if(TARGET synod-calculator)
  list(APPEND CPACK_COMPONENTS_ALL calculator)
endif()
include(CPack)
