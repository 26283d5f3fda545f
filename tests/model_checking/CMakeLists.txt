kelpie_evidence_tests()
kelpie_covers(evidence_model_doubts_test PATHS checker/explore/ checker/eval/ checker/liveness/ checker/tlc/ tla/resolve/)
kelpie_covers(evidence_explore_memory_test PATHS checker/explore/ checker/eval/cache/ checker/os/)
kelpie_covers(evidence_explore_recursion_test PATHS checker/explore/ checker/eval/)
kelpie_covers(evidence_leaf_rows_law_test PATHS checker/explore/ checker/eval/)
kelpie_evidence_law(open_obligation_law_nightly_test evidence_obligations_test -k meaning_of_the_formula)
kelpie_evidence_law(leaf_rows_law_nightly_test evidence_leaf_rows_law_test -k _law_the_)

if(NOT kelpie_has_all_tests)
  return()
endif()
kelpie_add_tests_to(cli_tests)
kelpie_test(cli_configurations_test SOURCES configurations_test.cpp DEPENDS checker/cli)
kelpie_test(cli_liveness_test SANITIZED SOURCES liveness_test.cpp endless_liveness_test.cpp DEPENDS checker/cli)
kelpie_test(cli_liveness_random_test SOURCES liveness_random_test.cpp DEPENDS checker/cli)
kelpie_law(liveness_random_nightly_test OF cli_liveness_random_test)
kelpie_test(cli_community_test SOURCES community_test.cpp DEPENDS checker/cli)
kelpie_test(cli_explore_options_test SANITIZED SOURCES explore_options_test.cpp DEPENDS checker/cli)
kelpie_test(cli_auxiliary_test SOURCES auxiliary_test.cpp DEPENDS checker/cli)
kelpie_test(cli_workers_test SANITIZED SOURCES workers_test.cpp DEPENDS checker/cli)
kelpie_test(cli_running_test SANITIZED SOURCES running_test.cpp following_test.cpp DEPENDS checker/cli)
kelpie_test(cli_memory_test SANITIZED SOURCES memory_test.cpp DEPENDS checker/cli)
kelpie_test(cli_simulate_test SANITIZED SOURCES simulate_test.cpp DEPENDS checker/cli)
kelpie_test(cli_enabled_test SOURCES enabled_test.cpp DEPENDS checker/cli)
kelpie_test(explore_test SANITIZED SOURCES explore_test.cpp DEPENDS checker/cli)
# The larger models skip and say so.
kelpie_shorten(explore_test KELPIE_EXPLORE_GENERATED_MAX=20000)
kelpie_shorten(cli_workers_test KELPIE_EXPLORE_GENERATED_MAX=20000)
kelpie_threads_test(explore_races_test SOURCES workers_test.cpp DEPENDS checker/cli FILTER Workers.*-*Recursion*
  ENVIRONMENT KELPIE_EXPLORE_GENERATED_MAX=20000)
kelpie_nightly(explore_large_test OF explore_test FILTER Tlc/ExploreLarge.*
  TIMEOUT 7200 ENVIRONMENT KELPIE_EXPLORE_ALL=1)
kelpie_test(broken_models_test SOURCES broken_models_test.cpp DEPENDS checker/cli)
kelpie_nightly(broken_models_whole_test OF broken_models_test TIMEOUT 7200 ENVIRONMENT KELPIE_EXPLORE_ALL=1)

# These never check a trace.
kelpie_covers(explore_test broken_models_test cli_explore_options_test cli_workers_test cli_running_test cli_memory_test
  cli_simulate_test cli_liveness_random_test ONLY ${kelpie_model_checker})
