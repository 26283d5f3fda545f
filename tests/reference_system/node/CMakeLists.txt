# The whole node (impl/node/node.h) in the simulator.
kelpie_test_program(whole_node_tests)
kelpie_test(whole_node_test SOURCES node_test.cpp node_rows_test.cpp results_test.cpp resume_test.cpp
  clock_rates_test.cpp backlog_test.cpp
  DEPENDS impl/cluster impl/node impl/wire)
kelpie_test(whole_node_sweep_test SOURCES node_sweep_test.cpp DEPENDS impl/main impl/cluster)
kelpie_test(clients_spec_test SOURCES clients_spec_test.cpp DEPENDS impl/main impl/service impl/node)
add_dependencies(whole_node_tests kelpie-checker)
kelpie_law(whole_node_all_test OF whole_node_sweep_test FILTER *.CleanRunsConform:*.ClientsAndTools* SECONDS 120)
kelpie_covers(whole_node_test whole_node_sweep_test ONLY impl)

add_test(NAME node_named_specs_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/named_specs_test.py)
set_tests_properties(node_named_specs_test PROPERTIES TIMEOUT 600 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(node_named_specs_test TARGETS kelpie-simulate kelpie-checker PATHS tests/reference_system/node/named_specs_test.py)

if(NOT kelpie_has_all_tests)
  return()
endif()
add_test(NAME node_strict_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/strict_test.py)
set_tests_properties(node_strict_test PROPERTIES TIMEOUT 900 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(node_strict_test TARGETS kelpie-simulate kelpie-checker ONLY impl PATHS tests/reference_system/node/strict_test.py)

add_test(NAME node_one_command_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/one_command_test.py)
set_tests_properties(node_one_command_test PROPERTIES TIMEOUT 900 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(node_one_command_test TARGETS kelpie-simulate kelpie-checker ONLY impl
  PATHS tests/reference_system/node/one_command_test.py examples/node-checks/)

add_test(NAME node_new_seeds_test
  COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/new_seeds.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} --seeds 3000)
kelpie_make_nightly(node_new_seeds_test TIMEOUT 9000)
kelpie_covers(node_new_seeds_test TARGETS kelpie-simulate kelpie-checker PATHS tests/reference_system/node/new_seeds.sh examples/node-checks/)

add_test(NAME node_rules_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/rules_test.py)
set_tests_properties(node_rules_test PROPERTIES TIMEOUT 600 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(node_rules_test TARGETS kelpie-simulate kelpie-checker PATHS tests/reference_system/node/rules_test.py)

# Real nodes.
kelpie_test_program(node_soak_tests)
kelpie_test(node_soak_test SOURCES soak_test.cpp DEPENDS impl/torture impl/server)
kelpie_test(node_tool_time_test SOURCES tool_time_test.cpp DEPENDS impl/torture impl/server)
target_link_libraries(node_soak_tests PRIVATE ${ROCKSDB_LIBRARY})
add_dependencies(node_soak_tests kelpie-node)
set_tests_properties(node_soak_test PROPERTIES RESOURCE_LOCK torture)
kelpie_nightly(node_soak_million_test OF node_soak_test TIMEOUT 3600 ENVIRONMENT KELPIE_SOAK_CALLS=1000000)
kelpie_covers(node_soak_test node_tool_time_test TARGETS kelpie-node ONLY impl)
