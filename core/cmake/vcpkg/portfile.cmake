# An overlay port that builds the tree around it. docs/how-to/install.md says how far we have tried it.
get_filename_component(SOURCE_PATH "${CMAKE_CURRENT_LIST_DIR}/../../.." ABSOLUTE)

vcpkg_check_linkage(ONLY_STATIC_LIBRARY)
vcpkg_check_features(OUT_FEATURE_OPTIONS parts
                     FEATURES command SYNOD_COMMAND config SYNOD_CONFIG http SYNOD_HTTP monitor SYNOD_MONITOR tls SYNOD_TLS)
vcpkg_cmake_configure(SOURCE_PATH "${SOURCE_PATH}"
                      OPTIONS ${parts} -DSYNOD_TESTS=OFF -DSYNOD_EXAMPLES=OFF -DSYNOD_SHARED=OFF
                              -DSYNOD_SQLITE=OFF -DSYNOD_ROCKSDB=OFF -DSYNOD_IO_URING=OFF)
vcpkg_cmake_install()
vcpkg_cmake_config_fixup(CONFIG_PATH lib/cmake/synod)

set(tools synod-journal synod-replay synod-simulate)
if("command" IN_LIST FEATURES)
  list(APPEND tools synod)
endif()
vcpkg_copy_tools(TOOL_NAMES ${tools} AUTO_CLEAN)

foreach(folder debug/include debug/share share/doc)
  file(REMOVE_RECURSE "${CURRENT_PACKAGES_DIR}/${folder}")
endforeach()
vcpkg_install_copyright(FILE_LIST "${SOURCE_PATH}/LICENSE")
