# What the search reports besides its verdict, and the limits that end it.
kelpie_test_program(search_test IN verb_tests)
kelpie_test(search_test SANITIZED
  SOURCES solver_limits_test.cpp hints_test.cpp long_orders_test.cpp long_trace_test.cpp strategy_test.cpp
          work_limit_test.cpp
  DEPENDS checker/cli)
kelpie_test(strategy_law_test SANITIZED SOURCES strategy_law_test.cpp DEPENDS checker/cli LABELS laws)
kelpie_law(strategy_law_nightly_test OF strategy_law_test)
kelpie_test(length_law_test SANITIZED SOURCES length_law_test.cpp DEPENDS checker/cli LABELS laws)
kelpie_law(length_law_nightly_test OF length_law_test)
kelpie_test(report_law_test SANITIZED SOURCES explanation_law_test.cpp repair_law_test.cpp DEPENDS checker/cli LABELS laws)
kelpie_law(report_law_nightly_test OF report_law_test FILTER *.EachPrintedValue*:*.TheEditedLog*)
kelpie_sample(strategy_law_test CASES 10)
kelpie_sample(report_law_test CASES 5)

kelpie_evidence_tests()
kelpie_evidence_law(obligations_law_nightly_test evidence_many_obligations_test -k _law_)
kelpie_evidence_law(directed_law_nightly_test evidence_directed_search_test -k _law_)
kelpie_evidence_law(first_turn_law_nightly_test evidence_first_turn_test -k _law_)
kelpie_evidence_samples(first_turn CASES 1)  # one seed takes seconds
kelpie_evidence_samples(directed_search CASES 2)
kelpie_start_first(evidence_long_checks_test)

if(NOT kelpie_has_all_tests)
  return()
endif()
kelpie_add_tests_to(cli_tests)
kelpie_test(cli_hidden_test SANITIZED SOURCES hidden_test.cpp orders_test.cpp DEPENDS checker/cli)
kelpie_test(cli_early_test SANITIZED SOURCES early_test.cpp sure_verdicts_test.cpp DEPENDS checker/cli)
kelpie_test(cli_unknown_test SANITIZED SOURCES unknown_test.cpp partial_run_test.cpp DEPENDS checker/cli)
