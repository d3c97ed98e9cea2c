# A project that takes Synod in through FetchContent. `run` builds it with the newest toolchain.
cmake_minimum_required(VERSION 4.4)
project(toolchains LANGUAGES CXX)
enable_testing()

include(FetchContent)
FetchContent_Declare(synod SOURCE_DIR ${PROJECT_SOURCE_DIR}/../.. BINARY_DIR ${PROJECT_BINARY_DIR}/synod)
FetchContent_MakeAvailable(synod)

# These tokens need a newer Asio than Debian 12 has.
find_package(GTest REQUIRED)
add_executable(tokens_test tokens_test.cpp)
target_include_directories(tokens_test PRIVATE ..)
target_link_libraries(tokens_test PRIVATE synod::client synod::delegation synod::leases synod::membership
                                          synod::recommended synod::window GTest::gtest_main)
synod_compile_options(tokens_test)
add_test(NAME toolchains.tokens_test COMMAND tokens_test)
set_tests_properties(toolchains.tokens_test PROPERTIES TIMEOUT 300 FAIL_REGULAR_EXPRESSION " 0 tests")

# What the syntax check compiles.
get_property(libraries GLOBAL PROPERTY SYNOD_LIBRARIES)
list(JOIN libraries "\n" libraries)
file(WRITE ${PROJECT_BINARY_DIR}/libraries.txt "${libraries}\n")
