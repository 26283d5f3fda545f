# `kelpie diff` by meaning. The comparison of runs as they are written is tested in tests/traces.
kelpie_test_program(meaning_diff_test IN verb_tests)
kelpie_test(meaning_diff_test SANITIZED
  SOURCES runs_test.cpp sets_test.cpp hidden_work_test.cpp revisions_test.cpp
  DEPENDS checker/cli LINKS kelpie_test_golden)
kelpie_test(diff_law_test SOURCES random_runs_test.cpp statistics_test.cpp DEPENDS checker/cli LABELS laws)
kelpie_law(diff_law_nightly_test OF diff_law_test FILTER RandomRunsTest.*)
kelpie_sample(diff_law_test CASES 10 FILTER RandomRunsTest.*)

kelpie_evidence_tests(EXCEPT clocks_test.py notations_test.py)
kelpie_evidence_law(gates_law_nightly_test evidence_gates_test -k _law_)
kelpie_evidence_samples(gates CASES 2)

if(NOT kelpie_has_all_tests)
  return()
endif()

add_test(NAME diff_clocks_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/clocks_test.py)
set_tests_properties(diff_clocks_test PROPERTIES ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(diff_clocks_test TARGETS kelpie-checker ONLY checker/diff PATHS tests/diff/clocks_test.py)

add_test(NAME diff_notations_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/notations_test.py)
set_tests_properties(diff_notations_test PROPERTIES
  ENVIRONMENT "KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};${kelpie_python_path}")
kelpie_covers(diff_notations_test TARGETS kelpie-checker ONLY checker/diff trace
  PATHS tests/diff/notations_test.py tests/diff/till_fixture.py)

kelpie_test(diff_reference_test IN reference_tests SOURCES reference_test.cpp DEPENDS checker/cli impl/main)

find_program(KELPIE_PYTHON python3)
if(KELPIE_PYTHON)
  add_test(NAME diff_nightly_test COMMAND ${KELPIE_PYTHON} ${PROJECT_SOURCE_DIR}/bench/diff_measure.py
    alarms regressions bugs --bin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_make_nightly(diff_nightly_test TIMEOUT 3600)
  add_test(NAME diff_shift_nightly_test COMMAND ${KELPIE_PYTHON} ${PROJECT_SOURCE_DIR}/bench/diff_shift.py
    --bin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_make_nightly(diff_shift_nightly_test TIMEOUT 3600)
  kelpie_covers(diff_nightly_test diff_shift_nightly_test TARGETS kelpie-checker kelpie-simulate kelpie-trace)
endif()
kelpie_covers(diff_reference_test ONLY checker/diff impl)
