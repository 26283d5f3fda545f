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
