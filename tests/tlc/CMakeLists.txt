kelpie_test_program(tlc_tests IN verb_tests)
kelpie_test(tlc_verb_test SANITIZED SOURCES verb_test.cpp trace_files_test.cpp search_order_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_language_test SANITIZED SOURCES language_test.cpp DEPENDS checker/cli)
kelpie_test(pluscal_test SANITIZED SOURCES algorithm_test.cpp pluscal_test.cpp DEPENDS checker/cli)
kelpie_test(constants_test SANITIZED SOURCES constants_test.cpp DEPENDS checker/cli)
kelpie_test(tlc_long_runs_test SANITIZED SOURCES long_runs_test.cpp DEPENDS checker/cli)
kelpie_covers(tlc_verb_test tlc_language_test tlc_long_runs_test ONLY ${kelpie_model_checker} trace/file)

add_test(NAME tlc_java_test
  COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/java_test.sh ${PROJECT_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(tlc_java_test PROPERTIES TIMEOUT 300)
kelpie_covers(tlc_java_test TARGETS kelpie-checker ONLY checker/tlc PATHS command/java.sh tests/tlc/java_test.sh)

add_test(NAME tlc_memory_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/memory_test.sh $<TARGET_FILE:kelpie-checker>)
set_tests_properties(tlc_memory_test PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
kelpie_covers(tlc_memory_test TARGETS kelpie-checker ONLY checker/explore PATHS tests/tlc/memory_test.sh)
