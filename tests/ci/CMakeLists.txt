# The scripts of .ci. These tests need no build.
foreach(name plan runner)
  add_test(NAME ci.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(ci.${name} PROPERTIES LABELS tidy TIMEOUT 300)
endforeach()
