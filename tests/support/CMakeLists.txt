# A small world for tests of runners and of verification.
add_library(synod_test_support STATIC small_world.cpp)
target_include_directories(synod_test_support PUBLIC ${PROJECT_SOURCE_DIR}/core/src ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(synod_test_support PUBLIC synod::node)
synod_compile_options(synod_test_support)

# Part of every test, where there is something to tell the sanitizer.
if(CMAKE_CXX_FLAGS MATCHES "fsanitize=thread")
  add_library(synod_thread_sanitizer OBJECT thread_sanitizer.cpp)
endif()
