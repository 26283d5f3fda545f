kelpie_test_program(inputs_test IN verb_tests)
kelpie_test(inputs_test SANITIZED
  SOURCES itf_verdicts_test.cpp unread_test.cpp encodings_test.cpp logs_test.cpp log_forms_test.cpp kelpie_module_test.cpp
  DEPENDS checker/cli trace/cli)
