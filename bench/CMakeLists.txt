# One suite a layer; bench/README.md says what each measures. The suites are compiled as two programs, and the name of
# a suite is a link to its program.
add_library(kelpie_bench_main STATIC suite_main.cpp)
target_include_directories(kelpie_bench_main PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_bench_main PUBLIC benchmark::benchmark PRIVATE kelpie_warnings)
foreach(program checker_benches system_benches)
  add_executable(${program})
  target_link_libraries(${program} PRIVATE kelpie_bench_main kelpie_places kelpie_warnings)
  # The timed loops inline code of the hot libraries, so they are compiled like those.
  set_property(TARGET ${program} PROPERTY KELPIE_IS_HOT ON)
  target_compile_options(${program} PRIVATE ${kelpie_hot_inlining})
  kelpie_unity(${program})
endforeach()

# A ctest of the tiny inputs of a suite.
function(kelpie_bench_smoke name)
  add_test(NAME ${name}_smoke
    COMMAND ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} --benchmark_filter=/tiny --benchmark_min_time=0.001)
  set_tests_properties(${name}_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900
    FAIL_REGULAR_EXPRESSION "Failed to match|ERROR OCCURRED")
  kelpie_covers(${name}_smoke TARGETS ${name} ONLY bench PATHS bench/${name}.cpp)
endfunction()

# kelpie_bench(name IN program DEPENDS rooms...)
function(kelpie_bench name)
  cmake_parse_arguments(ARG "" "IN" "DEPENDS" ${ARGN})
  target_sources(${ARG_IN} PRIVATE ${name}.cpp)
  list(TRANSFORM ARG_DEPENDS REPLACE "/" "_")
  list(TRANSFORM ARG_DEPENDS PREPEND "kelpie_")
  target_link_libraries(${ARG_IN} PRIVATE ${ARG_DEPENDS})
  kelpie_program_alias(${name} ${ARG_IN})
  kelpie_bench_smoke(${name})
endfunction()

kelpie_bench(parse_bench IN checker_benches DEPENDS tla/resolve tla/syntax)
kelpie_bench(explore_bench IN checker_benches DEPENDS checker/explore tla/resolve)
kelpie_bench(check_bench IN checker_benches DEPENDS checker/refine tla/resolve)
kelpie_bench(partial_bench IN checker_benches DEPENDS checker/refine tla/resolve)
kelpie_bench(orders_bench IN checker_benches DEPENDS checker/refine tla/resolve)
kelpie_bench(guards_bench IN checker_benches DEPENDS checker/refine tla/resolve)
kelpie_bench(trace_read_bench IN system_benches DEPENDS trace/order trace/file)
kelpie_bench(record_bench IN system_benches DEPENDS trace/record trace/file)
# The recorder is inline code, and how g++ inlines it depends on its other callers in the unit.
set_source_files_properties(record_bench.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
kelpie_bench(simulate_bench IN system_benches DEPENDS impl/cluster)
kelpie_bench(store_bench IN system_benches DEPENDS impl/rocks)
kelpie_bench(traced_bench IN system_benches DEPENDS impl/rocks trace/record)
kelpie_bench(wal_bench IN system_benches DEPENDS impl/wal impl/machines)
target_link_libraries(system_benches PRIVATE ${ROCKSDB_LIBRARY})
# Whole processes, start-up included: it runs the programs.
kelpie_bench(process_bench IN checker_benches)
add_dependencies(process_bench kelpie-checker kelpie-trace kelpie-simulate)
kelpie_link_optimised_first(checker_benches)

# A program of its own, so that the node's gate (examples/node-checks) builds little else.
add_executable(node_step_bench node_step_bench.cpp)
target_link_libraries(node_step_bench PRIVATE kelpie_impl_node kelpie_impl_rocks kelpie_warnings benchmark::benchmark
  ${ROCKSDB_LIBRARY})
target_include_directories(node_step_bench PRIVATE ${PROJECT_SOURCE_DIR})
kelpie_link_optimised_first(node_step_bench)
kelpie_bench_smoke(node_step_bench)

# A program of its own: it starts itself as a server, and no other suite needs gRPC.
if(TARGET kelpie-node)
  add_executable(node_bench node_bench.cpp)
  target_link_libraries(node_bench PRIVATE kelpie_impl_torture kelpie_places kelpie_warnings benchmark::benchmark
    ${ROCKSDB_LIBRARY})
  add_dependencies(node_bench kelpie-node kelpie-checker kelpie-simulate)
  kelpie_bench_smoke(node_bench)
endif()
add_test(NAME scaling_smoke
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/scaling.py --tiny --runs 1 --bin $<TARGET_FILE_DIR:kelpie-checker>)
set_tests_properties(scaling_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900)
kelpie_covers(scaling_smoke TARGETS kelpie-checker ONLY bench PATHS bench/scaling.py)
add_test(NAME training_smoke COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/training.py --scale 0.1)
set_tests_properties(training_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900
  ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
kelpie_covers(training_smoke TARGETS kelpie-checker kelpie-simulate ONLY bench PATHS bench/training.py bench/specs/)
add_test(NAME real_servers_smoke COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/real_servers.py)
set_tests_properties(real_servers_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900
  ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
kelpie_covers(real_servers_smoke TARGETS kelpie-checker ONLY bench
  PATHS bench/real_servers.py bench/compare.py examples/real-servers/)
add_test(NAME hidden_steps_bench_smoke COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/hidden_steps.py "bound|liveness")
set_tests_properties(hidden_steps_bench_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900
  ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
kelpie_covers(hidden_steps_bench_smoke TARGETS kelpie-checker ONLY bench
  PATHS bench/hidden_steps.py bench/compare.py tests/support/hidden_fixture.py)
# The verdicts of runs that are longer than one window; no time is compared.
add_test(NAME order_workloads_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/orders.py --scale 0.7)
set_tests_properties(order_workloads_test PROPERTIES TIMEOUT 600 ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
kelpie_covers(order_workloads_test TARGETS kelpie-checker ONLY checker/refine checker/program
  PATHS bench/orders.py bench/order_workloads.py)
# Runs that the depth-first search alone does not decide.
add_test(NAME timeout_workloads_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/timeouts.py --seed 2 --seconds 60
  "transactions|limiter, timeouts")
set_tests_properties(timeout_workloads_test PROPERTIES TIMEOUT 400 ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
kelpie_covers(timeout_workloads_test TARGETS kelpie-checker ONLY checker/refine checker/program
  PATHS bench/timeouts.py bench/timeout_workloads.py bench/orders.py bench/order_workloads.py)
if(TARGET node_bench AND TARGET ring_adapter)
  add_test(NAME figures_smoke COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/figures.py --tiny)
  set_tests_properties(figures_smoke PROPERTIES LABELS bench_smoke TIMEOUT 900
    ENVIRONMENT KELPIE_BIN=$<TARGET_FILE_DIR:kelpie-checker>)
  kelpie_covers(figures_smoke ONLY bench PATHS bench/figures.py bench/compare.py
    TARGETS kelpie-checker kelpie-simulate ring_adapter record_bench trace_read_bench simulate_bench node_bench)
endif()
