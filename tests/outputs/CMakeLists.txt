# These tests run the programs themselves: standard streams, signals and resource limits belong to a process.
kelpie_test_program(outputs_test)
kelpie_test(outputs_test SOURCES overwrite_test.cpp process_test.cpp text_test.cpp DEPENDS trace/value)
add_dependencies(outputs_test kelpie-checker kelpie-trace kelpie-simulate kelpie-wal)
if(KELPIE_SANITIZE)
  target_compile_definitions(outputs_test PRIVATE KELPIE_SANITIZED)
endif()
