add_test(NAME node_mutants_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py $<TARGET_FILE:kelpie-checker>)
kelpie_make_nightly(node_mutants_test TIMEOUT 10800)
kelpie_covers(node_mutants_test TARGETS kelpie-checker kelpie-trace kelpie-simulate kelpie-node PATHS tests/reference_system/mutants/)

add_test(NAME mutant_sites_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/sites_test.py)
kelpie_covers(mutant_sites_test PATHS tests/reference_system/mutants/ impl/)
