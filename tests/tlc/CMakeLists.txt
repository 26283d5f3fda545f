kelpie_test_program(tlc_tests)
kelpie_test(tlc_verb_test SANITIZED SOURCES verb_test.cpp trace_files_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_language_test SANITIZED SOURCES language_test.cpp pluscal_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_long_runs_test SANITIZED SOURCES long_runs_test.cpp DEPENDS checker/cli)
