# These tests run the programs themselves: standard streams, signals and resource limits belong to a process.
kelpie_test_program(outputs_test IN verb_tests)
kelpie_test(outputs_test SOURCES overwrite_test.cpp process_test.cpp text_test.cpp DEPENDS trace/value)
add_dependencies(outputs_test kelpie-checker kelpie-trace kelpie-simulate kelpie-wal)
kelpie_covers(outputs_test TARGETS kelpie-checker kelpie-trace kelpie-simulate kelpie-wal)
