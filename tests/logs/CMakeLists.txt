kelpie_test_program(inputs_test IN verb_tests)
kelpie_test(inputs_test SANITIZED
  SOURCES itf_verdicts_test.cpp unread_test.cpp encodings_test.cpp logs_test.cpp log_forms_test.cpp kelpie_module_test.cpp
  DEPENDS checker/cli trace/cli)

kelpie_evidence_tests()
kelpie_covers(evidence_python_values_test PATHS python/kelpie/recorder.py)
kelpie_covers(evidence_released_stamps_test PATHS tests/logs/testdata/released_stamps/ checker/entities/)
kelpie_evidence_law(late_start_law_nightly_test evidence_late_start_test -k no_first_state)
kelpie_evidence_law(unknown_lines_law_nightly_test evidence_unknown_lines_test -k pasting_passes)

if(NOT kelpie_has_all_tests)
  return()
endif()
kelpie_add_tests_to(cli_tests)
kelpie_test(cli_following_test SANITIZED SOURCES following_trace_test.cpp DEPENDS checker/cli)
kelpie_threads_test(jobs_races_test SOURCES following_trace_test.cpp DEPENDS checker/cli FILTER *Jobs*)
