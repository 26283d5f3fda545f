# What the search reports besides its verdict, and the limits that end it.
kelpie_test_program(search_test)
kelpie_test(search_test SANITIZED
  SOURCES solver_limits_test.cpp hints_test.cpp long_trace_test.cpp
  DEPENDS checker/cli)
