# The judge's service, built against an installed package as a user's program is.
cmake_minimum_required(VERSION 4.4)
project(judge_service LANGUAGES CXX)
find_package(synod REQUIRED COMPONENTS config groups_config sqlite tls verification)
find_package(SQLite3 REQUIRED)
add_executable(lists lists.cpp)
target_link_libraries(lists PRIVATE synod::config synod::groups_config synod::sqlite synod::verification
                                    SQLite3::SQLite3)
