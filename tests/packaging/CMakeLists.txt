# These tests need no build. `run` has the others.
find_package(Python3 REQUIRED COMPONENTS Interpreter)

add_test(NAME packaging.options COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/options_test.py)
set_tests_properties(packaging.options PROPERTIES LABELS packaging TIMEOUT 300)
