# README.md says what each folder holds. A tidy test checks that every _test.cpp is listed.

# The programs that several folders share.
block()
  kelpie_test_program(checker_tests OPTIMISED)
  kelpie_test_program(verb_tests)
  if(kelpie_has_all_tests)
    kelpie_test_program(cli_tests)
    kelpie_test_program(reference_tests)
  endif()
endblock()

set(folders support tidy cli logs logs/order logs/presentation mappings entities entities/spark semantics/laws violations
  search doubts diff model_checking model_checking/language model_checking/naive model_checking/engine tlc
  reference_system/node)
# KELPIE_TESTS=QUICK leaves these out.
if(kelpie_has_all_tests)
  list(APPEND folders traces semantics semantics/oracle embedding ci drive examples bench install install/systems fuzz
    reference_system/serial reference_system/parts reference_system/runs reference_system/guards reference_system/mutants
    reference_system/actors)
endif()
foreach(folder IN LISTS folders)
  add_subdirectory(${folder})
endforeach()
include(tiers.cmake)

# What the presets fuzz and sanitize-all build.
get_property(sanitized GLOBAL PROPERTY KELPIE_SANITIZED_TESTS)
add_custom_target(sanitized_tests DEPENDS ${sanitized})

# What the preset tsan builds.
get_property(threaded GLOBAL PROPERTY KELPIE_THREADS_TESTS)
add_custom_target(threads_tests DEPENDS ${threaded})
