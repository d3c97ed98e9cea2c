# These tests need no build. `run` has the others.
foreach(name options progress)
  add_test(NAME packaging.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(packaging.${name} PROPERTIES LABELS packaging TIMEOUT 300)
endforeach()
