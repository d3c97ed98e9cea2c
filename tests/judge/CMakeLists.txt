# The judge's own parts. tests/judge/run plays against real clusters, and builds what it needs by itself.
add_test(NAME judge.judge_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/judge_test.py)
set_tests_properties(judge.judge_test PROPERTIES LABELS unit TIMEOUT 300)
