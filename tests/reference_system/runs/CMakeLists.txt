# The checker on runs of the reference system.
kelpie_add_tests_to(reference_tests)
kelpie_test(cli_guard_sweep_test SOURCES guard_sweep_test.cpp clock_fault_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(cli_simulate_options_test SOURCES simulate_options_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(sweep_test SOURCES sweep_test.cpp comparisons_test.cpp shrink_test.cpp judged_run.cpp shrink.cpp DEPENDS checker/cli impl/main TIMEOUT 1200)
kelpie_start_first(sweep_test)
kelpie_law(sweep_500_test OF sweep_test FILTER Sweep.Clean*)
kelpie_nightly(shrink_all_test OF sweep_test FILTER ShrinkTest.* TIMEOUT 7200 ENVIRONMENT KELPIE_SHRINK_ALL=1)
kelpie_nightly(comparisons_all_test OF sweep_test FILTER *Comparisons*
  TIMEOUT 7200 ENVIRONMENT KELPIE_COMPARISONS_ALL=1)
kelpie_test(cli_whole_judgement_test SOURCES whole_judgement_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(cli_left_out_test SOURCES left_out_test.cpp DEPENDS checker/cli impl/main TIMEOUT 600)
kelpie_test(cli_store_witness_test SOURCES store_witness_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(cli_small_traces_test SOURCES small_traces_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(cli_steering_test SOURCES steering_test.cpp DEPENDS checker/cli impl/main)
kelpie_test(cli_store_process_test SOURCES store_process_test.cpp DEPENDS checker/cli impl/main impl/rocks)
kelpie_test(cli_store_trace_test SOURCES store_trace_test.cpp DEPENDS checker/cli impl/main impl/rocks)
kelpie_test(cli_epoch_test SOURCES epoch_test.cpp DEPENDS checker/cli impl/rocks impl/store)
# These test the reference system, with the checker as their tool. The test `demo` covers the two together.
kelpie_covers(sweep_test cli_simulate_options_test cli_steering_test cli_store_witness_test cli_store_process_test
  cli_store_trace_test cli_epoch_test ONLY impl)
