kelpie_test_program(inputs_test)
kelpie_test(inputs_test SANITIZED
  SOURCES itf_verdicts_test.cpp unread_test.cpp encodings_test.cpp logs_test.cpp
  DEPENDS checker/cli trace/cli)
kelpie_test(kelpie_module_test ALONE SOURCES kelpie_module_test.cpp DEPENDS checker/cli trace/cli)
