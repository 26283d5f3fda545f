# The laws, for this folder and the one above.
add_library(kelpie_test_laws STATIC laws.cpp law_case.cpp law_sample.cpp law_spec.cpp ../../traces/support.cpp)
target_link_libraries(kelpie_test_laws PUBLIC kelpie_checker_driver kelpie_checker_explore
  PRIVATE kelpie_places kelpie_test_seeds kelpie_warnings GTest::gtest)
target_compile_options(kelpie_test_laws PRIVATE ${kelpie_test_optimisation})
kelpie_unity(kelpie_test_laws)

kelpie_add_tests_to(checker_tests)

# Laws over generated specs and behaviors.
kelpie_test(law_test
  SOURCES law_test.cpp hidden_law_test.cpp last_cut_test.cpp order_law_test.cpp mutation_test.cpp mutation_specs.cpp order_case.cpp order_judge.cpp order_spec.cpp order_oracle.cpp
          ../../model_checking/engine/random_models.cpp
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
kelpie_test(symbolic_agreement_test SOURCES symbolic_agreement_test.cpp DEPENDS checker/symbolic)
kelpie_test(symbolic_term_test SOURCES symbolic_term_test.cpp DEPENDS checker/symbolic)
kelpie_test(growth_test SOURCES growth_test.cpp DEPENDS checker/refine tla/resolve)
kelpie_test(register_history_test SOURCES register_history_test.cpp DEPENDS checker/refine tla/resolve)
kelpie_law(register_history_nightly_test OF register_history_test FILTER *IsBlamed)
kelpie_test(symbolic_guard_test SOURCES symbolic_guard_test.cpp DEPENDS checker/refine tla/resolve)

kelpie_sample(law_test CASES 10
  FILTER Laws.*:*Laws.TheChecker*:LastCut.*:Mutations.*:OrderLaws.AViolationThat*:OrderLaws.AStepOfSeveralNodes*:OrderLaws.WindowsOf*:OrderLaws.WhatTheRefuter*)
kelpie_sample(name_law_test CASES 10)
kelpie_sample(reduction_law_test CASES 20 FILTER ReductionLaws.TheVerdict*:ReductionLaws.WhatIs*:ScheduleLaws.*:TimeoutLaws.*)
kelpie_sample(abstraction_law_test CASES 20 FILTER AbstractionLaws.What*:AbstractionLaws.TheOperations*)
kelpie_start_first(law_test reduction_law_test)

kelpie_shorten(law_test KELPIE_CASES=60 GTEST_FILTER=-OrderLaws.ARace*)
kelpie_shorten(name_law_test KELPIE_CASES=60)
kelpie_shorten(symbolic_agreement_test GTEST_FILTER=Agreement.*:*BothDomainsAgree/0)
