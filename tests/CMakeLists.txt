# Each folder of tests/ lists its own programs; a tidy test checks that every _test.cpp is listed.
# The small folders that test verbs share the program verb_tests.
block()
  kelpie_test_program(verb_tests)
endblock()
# KELPIE_TESTS=QUICK leaves out the second list.
set(folders support naive tidy tla checker tlc inputs outputs search evidence node)
if(kelpie_has_all_tests)
  list(APPEND folders serial trace impl cli embedding oracle guards mutants actors ci drive examples bench install systems fuzz)
endif()
foreach(folder IN LISTS folders ITEMS diff)  # diff adds a test to a program of cli
  add_subdirectory(${folder})
endforeach()
include(tiers.cmake)

# What the presets fuzz and sanitize-all build.
get_property(sanitized GLOBAL PROPERTY KELPIE_SANITIZED_TESTS)
add_custom_target(sanitized_tests DEPENDS ${sanitized})

# What the preset tsan builds.
get_property(threaded GLOBAL PROPERTY KELPIE_THREADS_TESTS)
add_custom_target(threads_tests DEPENDS ${threaded})
