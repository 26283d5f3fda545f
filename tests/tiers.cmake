# When each test runs; docs/contributing/testing.md describes the tiers. A pattern matches whole names. A test that is not
# listed is in the tier `ci`, and kelpie_law puts its tests into the slice `laws`. kelpie_sample puts a few seeds of
# a long law into `quick`.

# `./kelpie test`. These are in the folders that KELPIE_TESTS=QUICK adds, and need only GoogleTest, Python and git.
kelpie_tier(quick
  # tests/support, tests/tidy and tests/model_checking/language
  "golden_(machinery|wording)_test" seeds_test tidy_test "(checker|simulate)_libraries" tla_.*_test
  # tests/model_checking/engine and tests/semantics/laws
  "(value|json|tableau|expression|outside|differential|simulator|growth|purity)_test"
  "(state_store|large_table|expression_cache|predicate_trees)_test"
  program_golden_test "symbolic_(term|guard)_test" register_history_test
  # the verbs
  "(inputs|length_law|meaning_diff|pluscal|constants)_test"
  "tlc_(verb|language|long_runs|java)_test" evidence_.*_test
  # the simulated node
  node_named_specs_test clients_spec_test)

# The tests of kelpie_evidence_tests that take too long for `quick`.
foreach(name assumed_end blame declared_time diff_hidden_changes diff_lines directed_search draft_laws entity_causes
        entity_deadlines entity_late_lines entity_long_rotation entity_order entity_page entity_shared_time entity_starts
        first_turn following gates hidden_refutation ignored_lines_law init_replay keep_going limits long_checks
        missing_stamp model_doubts notice offenders one_key_law order_law ordinary_logs ownership_formulas ownership_laws
        program_faults read_once report_terms slicing_laws sorted_inputs spark_clock spark_readers spark_store stamp_meanings)
  kelpie_tier(ci evidence_${name}_test)
endforeach()

# The slices of the night. The tests of `extended` take too long for CI; the others have the label nightly.
kelpie_tier(extended
  "impl_(.*_)?cluster_test" sweep_test guards_test node_bugs_test cli_small_traces_test cli_auxiliary_test diff_reference_test
  collection_test cli_workers_test broken_models_test order_workloads_test diff_notations_test
  "node_torture_(etcd|bug|namespaces)_test" node_soak_test
  "examples_(postgresql|pysyncobj|redis|reference|original_specs)_test" servers_raft_spec_test
  "install_(package|prefix|fetch)_test" "archive_(root|npm|image)_test" "runners_(wheel|go|cargo)_test"
  "bench_(gate|baseline|origins|runtimes|python313)_test" "node_(slowdown|strict)_test" ".*_bench_smoke" "(scaling|figures)_smoke")
kelpie_tier(tables shrink_all_test comparisons_all_test guards_all_test power_failures_nightly_test explore_large_test
  broken_models_whole_test output_schema_all_test)
kelpie_tier(examples examples_cluster_test examples_reference_nightly_test diff_nightly_test diff_shift_nightly_test
  runners_junit_test install_clone_test examples_workflows_test)
kelpie_tier(servers servers_new_runs_test)
kelpie_tier(mutants node_mutants_test)
kelpie_tier(seeds node_new_seeds_test)
kelpie_tier(torture-gaps node_torture_gaps_test node_torture_calls_test)
kelpie_tier(torture-long node_torture_long_test node_soak_million_test)
kelpie_tier(torture-hosts node_torture_namespaces_long_test)
kelpie_tier(debian13 debian13_test)
kelpie_tier(compilers conda_.*_test)
kelpie_tier(aarch64 aarch64_test)
kelpie_tier(spark spark_cluster_test)
