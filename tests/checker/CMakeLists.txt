# The laws, for this folder and for tests/cli.
add_library(kelpie_test_laws STATIC laws.cpp law_case.cpp law_sample.cpp law_spec.cpp ../trace/support.cpp)
target_link_libraries(kelpie_test_laws PUBLIC kelpie_checker_driver kelpie_checker_explore
  PRIVATE kelpie_places kelpie_test_seeds kelpie_warnings GTest::gtest)
target_compile_options(kelpie_test_laws PRIVATE ${kelpie_test_optimisation})
kelpie_unity(kelpie_test_laws)

kelpie_test_program(checker_tests OPTIMISED)
kelpie_test(value_test SOURCES value_test.cpp counted_strings_test.cpp value_tree_test.cpp changed_set_test.cpp set_tree_test.cpp grown_function_test.cpp DEPENDS checker/eval)
kelpie_test(json_test SOURCES json_test.cpp DEPENDS checker/eval)
kelpie_test(tableau_test SOURCES tableau_test.cpp DEPENDS checker/liveness)
kelpie_test(expression_test SOURCES expression_test.cpp DEPENDS checker/eval)
kelpie_test(outside_test SOURCES outside_test.cpp DEPENDS checker/os)

# Laws over generated specs and behaviors.
kelpie_test(law_test
  SOURCES law_test.cpp hidden_law_test.cpp last_cut_test.cpp order_law_test.cpp mutation_test.cpp mutation_specs.cpp order_case.cpp order_judge.cpp order_spec.cpp order_oracle.cpp random_models.cpp
  DEPENDS checker/driver checker/explore LINKS kelpie_test_laws kelpie_naive LABELS laws)
kelpie_test(name_law_test SOURCES name_law_test.cpp DEPENDS checker/driver LINKS kelpie_test_laws LABELS laws)
kelpie_law(law_nightly_test OF law_test FILTER Laws.*:HiddenLaws.TheChecker*:LastCut.*)
kelpie_law(name_law_nightly_test OF name_law_test)

kelpie_law(order_law_nightly_test OF law_test FILTER OrderLaws.TheChecker*:OrderLaws.AViolationThat* SECONDS 90)
kelpie_law(order_step_law_nightly_test OF law_test FILTER OrderLaws.AStepOfSeveralNodes* SECONDS 90)
kelpie_law(order_window_law_nightly_test OF law_test FILTER OrderLaws.WindowsOf*:OrderLaws.WhatTheRefuter* SECONDS 90)
kelpie_test(reduction_law_test SOURCES reduction_law_test.cpp schedule_law_test.cpp timeout_law_test.cpp spelling_test.cpp workload_case.cpp order_case.cpp order_judge.cpp order_spec.cpp order_oracle.cpp
  DEPENDS checker/driver LINKS kelpie_test_laws LABELS laws)
kelpie_test(abstraction_law_test SOURCES abstraction_law_test.cpp order_case.cpp order_judge.cpp order_spec.cpp order_oracle.cpp
  DEPENDS checker/driver LINKS kelpie_test_laws LABELS laws)
kelpie_law(abstraction_law_nightly_test OF abstraction_law_test FILTER AbstractionLaws.What*:AbstractionLaws.TheOperations* SECONDS 90)
# In this case two properties are suspected in turn, and the refutation of each proposes the order of the other.
add_test(NAME alternating_suspects_test
  COMMAND checker_tests --gtest_filter=ReductionLaws.TheVerdictAndTheEventAreThoseOfAllOrders)
set_tests_properties(alternating_suspects_test PROPERTIES ENVIRONMENT KELPIE_SEED=202612290002521 TIMEOUT 300)
kelpie_covers(alternating_suspects_test TARGETS checker_tests ONLY checker/refine)
kelpie_law(reduction_law_nightly_test OF reduction_law_test FILTER ReductionLaws.TheVerdict*:ReductionLaws.WhatIs* SECONDS 90)
kelpie_law(schedule_law_nightly_test OF reduction_law_test FILTER ScheduleLaws.* SECONDS 90)
kelpie_law(timeout_law_nightly_test OF reduction_law_test FILTER TimeoutLaws.* SECONDS 90)

# A thousand single faults in traces; results as JSON where KELPIE_MUTATION_RESULTS says.
kelpie_law(mutation_nightly_test OF law_test FILTER Mutations.* ENVIRONMENT KELPIE_MUTATIONS=1000)

kelpie_test(differential_test SOURCES differential_test.cpp random_expressions.cpp DEPENDS checker/eval LINKS kelpie_naive)
kelpie_test(increment_test SOURCES increment_test.cpp increments.cpp random_models.cpp DEPENDS checker/eval tla/resolve)
kelpie_law(differential_nightly_test OF differential_test FILTER RandomDifferential.*)
kelpie_test(random_models_test SOURCES random_models_test.cpp random_liveness_test.cpp random_clocks_test.cpp caches_test.cpp random_models.cpp random_symmetric_model.cpp DEPENDS checker/explore tla/resolve LINKS kelpie_naive)
kelpie_law(random_models_nightly_test OF random_models_test FILTER *Random*)
kelpie_law(increment_nightly_test OF increment_test FILTER *RandomModels)
kelpie_test(state_store_test SOURCES state_store_test.cpp DEPENDS checker/explore)
kelpie_test(collection_test SOURCES collection_test.cpp DEPENDS checker/explore)
kelpie_test(large_table_test SOURCES large_table_test.cpp DEPENDS checker/explore)
if(NOT KELPIE_SANITIZE)
  # What threads share when they explore, under the thread sanitizer: few files, compiled once more.
  add_executable(store_races_test state_store_test.cpp large_table_test.cpp)
  foreach(source explore/store/state_store explore/store/value_table explore/store/large_memory value/value value/frozen_values
          explore/store/row_coder explore/store/row_layout base/assert
          value/value_order value/value_tree value/value_set value/value_large_set value/set_tree value/value_text value/symbol
          value/block_pool value/name_index value/integer value/search_tree value/value_grown value/value_slice)
    target_sources(store_races_test PRIVATE ${PROJECT_SOURCE_DIR}/checker/${source}.cpp)
  endforeach()
  kelpie_unity(store_races_test)
  target_include_directories(store_races_test PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(store_races_test PRIVATE -O1 -g1 -fsanitize=thread)
  target_link_options(store_races_test PRIVATE -fsanitize=thread)
  target_link_libraries(store_races_test PRIVATE kelpie_warnings GTest::gtest GTest::gtest_main ${GMP_LIBRARY})
  add_test(NAME store_races_test COMMAND store_races_test)
  set_tests_properties(store_races_test PROPERTIES TIMEOUT 600)
  kelpie_covers(store_races_test TARGETS store_races_test PATHS checker/value/ checker/explore/store/)
endif()
kelpie_test(step_cache_test SOURCES step_cache_test.cpp step_groups_test.cpp frame_conditions_test.cpp mirrored_test.cpp recursion_test.cpp DEPENDS checker/explore)
kelpie_test(expression_cache_test SOURCES expression_cache_test.cpp loop_cache_test.cpp DEPENDS checker/explore)
kelpie_test(loop_law_test SOURCES loop_law_test.cpp drawn_loops.cpp random_models.cpp DEPENDS checker/explore)
kelpie_law(loop_law_nightly_test OF loop_law_test FILTER LoopLaws.*)
kelpie_test(purity_test SOURCES purity_test.cpp random_models.cpp DEPENDS checker/explore checker/refine)
kelpie_law(purity_nightly_test OF purity_test FILTER *RandomModels*)
kelpie_test(simulator_test SOURCES simulator_test.cpp random_models.cpp DEPENDS checker/explore)
kelpie_test(predicate_trees_test SOURCES predicate_trees_test.cpp DEPENDS checker/explore)
kelpie_test(program_golden_test SOURCES program_golden_test.cpp DEPENDS checker/load LINKS kelpie_test_golden)
kelpie_test(symbolic_agreement_test SOURCES symbolic_agreement_test.cpp DEPENDS checker/symbolic)
kelpie_test(symbolic_term_test SOURCES symbolic_term_test.cpp DEPENDS checker/symbolic)
kelpie_test(growth_test SOURCES growth_test.cpp DEPENDS checker/refine tla/resolve)
kelpie_test(register_history_test SOURCES register_history_test.cpp DEPENDS checker/refine tla/resolve)
kelpie_law(register_history_nightly_test OF register_history_test FILTER *IsBlamed)
kelpie_test(symbolic_guard_test SOURCES symbolic_guard_test.cpp DEPENDS checker/refine tla/resolve)
kelpie_test(cgroup_test SOURCES cgroup_test.cpp DEPENDS checker/os)

kelpie_sample(law_test CASES 10
  FILTER Laws.*:*Laws.TheChecker*:LastCut.*:Mutations.*:OrderLaws.AViolationThat*:OrderLaws.AStepOfSeveralNodes*:OrderLaws.WindowsOf*:OrderLaws.WhatTheRefuter*)
kelpie_sample(name_law_test CASES 10)
kelpie_sample(reduction_law_test CASES 20 FILTER ReductionLaws.TheVerdict*:ReductionLaws.WhatIs*:ScheduleLaws.*:TimeoutLaws.*)
kelpie_sample(abstraction_law_test CASES 20 FILTER AbstractionLaws.What*:AbstractionLaws.TheOperations*)
kelpie_sample(random_models_test CASES 5 FILTER *Random*)
kelpie_sample(increment_test CASES 5 FILTER *RandomModels)
kelpie_sample(loop_law_test CASES 5 FILTER LoopLaws.*-*Large*)
kelpie_start_first(law_test reduction_law_test loop_law_test)

kelpie_threads_test(value_races_test SOURCES value_test.cpp DEPENDS checker/eval FILTER *Threads*)
kelpie_threads_test(collection_races_test SOURCES collection_test.cpp DEPENDS checker/explore FILTER *OfTwoWorkers*)

kelpie_shorten(law_test KELPIE_CASES=60 GTEST_FILTER=-OrderLaws.ARace*)
kelpie_shorten(name_law_test KELPIE_CASES=60)
kelpie_shorten(increment_test GTEST_FILTER=-*.OfMappingsOfRandomModels)
kelpie_shorten(random_models_test KELPIE_CASES=40)
kelpie_shorten(step_cache_test GTEST_FILTER=-StepGroups.GiveByElements*:StepGroups.DependOn*)
kelpie_shorten(collection_test GTEST_FILTER=-Collection.OfOneWorker*:Collection.ChangesNo*:*ChangesNoViolations)
kelpie_shorten(symbolic_agreement_test GTEST_FILTER=Agreement.*:*BothDomainsAgree/0)
