if(NOT TARGET synod::http)
  return()
endif()

synod_add_test(http_unit_test LABEL unit PREFIX Http. SOURCES call_test.cpp codec_test.cpp json_test.cpp request_test.cpp
               DEPENDS synod::http Boost::headers)
synod_add_executable(json_samples SOURCES json_samples.cpp DEPENDS synod::http)
synod_add_integration_tests(json_schema_test CASES Schemas ENVIRONMENT SYNOD_JSON_SAMPLES=$<TARGET_FILE:json_samples>)
# Only GCC, which builds what users run, lets Boost's headers extend a namespace inside an inline one.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_sources(http_unit_test PRIVATE own_beast_test.cpp)
endif()
# Boost.Beast includes Boost.Asio, which cannot share a source with the stand-alone Asio.
set_source_files_properties(own_beast_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
find_package(Protobuf QUIET)
if(Protobuf_FOUND)
  target_sources(http_unit_test PRIVATE json_protobuf_test.cpp)
  target_link_libraries(http_unit_test PRIVATE protobuf::libprotobuf)
endif()
