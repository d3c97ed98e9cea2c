# Each floor is a target and may use only the floors before it.
foreach(floor base protocol node wire requests journal state disk host follow client tls monitor sqlite rocksdb
              simulation compat)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/src/${floor}/CMakeLists.txt)
    add_subdirectory(src/${floor})
  endif()
endforeach()
