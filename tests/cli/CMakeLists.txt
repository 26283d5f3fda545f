# These tests run the programs themselves: standard streams, signals and resource limits belong to a process.
kelpie_test_program(outputs_test IN verb_tests)
kelpie_test(outputs_test SOURCES child_process_test.cpp overwrite_test.cpp process_test.cpp text_test.cpp
  DEPENDS trace/io trace/value)
add_dependencies(outputs_test kelpie-checker kelpie-trace kelpie-simulate kelpie-wal)
kelpie_covers(outputs_test TARGETS kelpie-checker kelpie-trace kelpie-simulate kelpie-wal)

kelpie_evidence_tests()
kelpie_covers(evidence_troubleshooting_test PATHS docs/troubleshooting.md docs/tutorial.md command/bench/)
kelpie_covers(evidence_json_failures_test PATHS kelpie command/dispatch.sh command/kelpie.sh command/bench.sh command/bench/)
kelpie_covers(evidence_troubleshooting_test PATHS tests/entities/entity_deadlines_test.py tests/entities/spark/)

if(NOT kelpie_has_all_tests)
  return()
endif()
kelpie_add_tests_to(cli_tests)
kelpie_test(cli_bad_input_test SANITIZED SOURCES bad_input_test.cpp DEPENDS checker/cli)
