# The verb bench on a small project in git, with real builds and valgrind.
add_test(NAME bench_gate_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py)
set_tests_properties(bench_gate_test PROPERTIES TIMEOUT 900)
kelpie_covers(bench_gate_test PATHS command/bench/ command/bench.sh trace/value/doubt_kinds.def tests/bench/project.py)

# Each file is one test. Go is Debian's, and command/testing/packages.sh provides Python 3.13.
foreach(name IN ITEMS origins runtimes python313)
  add_test(NAME bench_${name}_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(bench_${name}_test PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77
    ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()
kelpie_covers(bench_origins_test TARGETS kelpie-checker ONLY checker/ci checker/cli PATHS command/bench/ tests/bench/ kelpie)
kelpie_covers(bench_runtimes_test PATHS command/bench/ tests/bench/)
kelpie_covers(bench_python313_test PATHS command/bench/ tests/bench/)

if(KELPIE_BENCH AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT KELPIE_SANITIZE)
  add_test(NAME bench_baseline_test WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMAND bash command/bench.sh --quick --baseline bench/baseline.json --build-dir ${PROJECT_BINARY_DIR})
  set_tests_properties(bench_baseline_test PROPERTIES TIMEOUT 900 SKIP_REGULAR_EXPRESSION "was counted with the toolchain")
  kelpie_covers(bench_baseline_test PATHS bench.toml bench/baseline.json
    TARGETS store_bench wal_bench record_bench trace_read_bench parse_bench explore_bench check_bench guards_bench)

  # The gate of docs/reference-system/ci.md: on this build, and with the page's planted slowdown on a copy of the sources.
  add_test(NAME node_gate_test WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/examples/node-checks
    COMMAND bash ../../command/bench.sh --build-dir ${PROJECT_BINARY_DIR})
  add_test(NAME node_slowdown_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/node_slowdown_test.py)
  set_tests_properties(node_gate_test node_slowdown_test PROPERTIES TIMEOUT 1800
    SKIP_REGULAR_EXPRESSION "was counted with the toolchain")
  kelpie_covers(node_gate_test TARGETS node_step_bench PATHS examples/node-checks/ command/bench/)
  kelpie_covers(node_slowdown_test TARGETS node_step_bench ONLY impl/node bench
    PATHS examples/node-checks/ docs/reference-system/ci.md tests/bench/node_slowdown_test.py kelpie)
endif()
