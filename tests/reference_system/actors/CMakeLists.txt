# Actor types, and the check of their clients' histories.
kelpie_test_program(actors_tests)
kelpie_test(actors_test SOURCES actors_test.cpp history_test.cpp tool_ledger_test.cpp DEPENDS impl/actors impl/torture)
