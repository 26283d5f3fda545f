kelpie_test_program(tlc_tests IN verb_tests)
kelpie_test(tlc_verb_test SANITIZED SOURCES verb_test.cpp trace_files_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_language_test SANITIZED SOURCES language_test.cpp pluscal_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_long_runs_test SANITIZED SOURCES long_runs_test.cpp DEPENDS checker/cli)
kelpie_covers(tlc_verb_test tlc_language_test tlc_long_runs_test ONLY ${kelpie_model_checker} trace/file)

add_test(NAME tlc_java_test
  COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/java_test.sh ${PROJECT_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(tlc_java_test PROPERTIES TIMEOUT 300)
kelpie_covers(tlc_java_test TARGETS kelpie-checker ONLY checker/tlc PATHS command/java.sh tests/tlc/java_test.sh)
