# Each folder of tests/ lists its own programs; a tidy test checks that every _test.cpp is listed.
# The small folders that test verbs share the program verb_tests.
block()
  kelpie_test_program(verb_tests)
endblock()
foreach(folder support naive serial tidy tla trace impl checker cli tlc embedding inputs outputs diff search oracle guards actors ci drive evidence examples bench node install fuzz)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

# What the presets fuzz and sanitize-all build.
get_property(sanitized GLOBAL PROPERTY KELPIE_SANITIZED_TESTS)
add_custom_target(sanitized_tests DEPENDS ${sanitized})

# What the preset tsan builds.
get_property(threaded GLOBAL PROPERTY KELPIE_THREADS_TESTS)
add_custom_target(threads_tests DEPENDS ${threaded})
