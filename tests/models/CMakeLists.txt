# Spin's models of the protocol, and their variants that must fail (docs/models.md).
find_package(Python3 REQUIRED COMPONENTS Interpreter)

set(models passivity doubt remember founding strangers once order time aside)
foreach(model IN LISTS models)
  add_test(NAME models.${model}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/run ${model})
endforeach()
add_test(NAME models.self_test
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/run_test.py)
add_test(NAME models.state_on_disk COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/state_on_disk.py)
add_test(NAME models.reused_segment COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/reused_segment.py)
add_test(NAME models.page_versions COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/page_versions.py)
add_test(NAME models.rest COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/rest.py)
add_test(NAME models.placement COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/placement.py)
add_test(NAME models.refounding COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/refounding.py)
add_test(NAME models.recovery COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/recovery.py)
add_test(NAME models.recovery_reading COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/recovery_reading.py)
add_test(NAME models.skip COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/skip.py)
add_test(NAME models.growth COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/growth.py)
add_test(NAME models.outside_mark COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/outside_mark.py)
list(TRANSFORM models PREPEND models.)
set_tests_properties(${models} models.self_test models.state_on_disk models.reused_segment models.rest
                     models.placement models.refounding models.recovery models.recovery_reading models.skip models.growth
                     models.page_versions models.outside_mark PROPERTIES LABELS models TIMEOUT 600)
