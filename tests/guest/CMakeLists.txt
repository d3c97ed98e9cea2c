# guest_test.py builds this source against the installed library. The target only tells the linter its flags.
add_library(guest_source OBJECT EXCLUDE_FROM_ALL guest.cpp)
target_link_libraries(guest_source PRIVATE synod::client)
synod_compile_options(guest_source)
