# Kelpie on a newer system, and with newer compilers, than those of CI.
add_test(NAME debian13_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/debian13_test.sh ${PROJECT_BINARY_DIR})
kelpie_covers(debian13_test TARGETS kelpie_installed)
set(tests debian13_test)
foreach(compiler g clang)
  add_test(NAME conda_${compiler}xx_test
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/compiler_test.sh ${compiler}++ ${CMAKE_CURRENT_BINARY_DIR})
  kelpie_covers(conda_${compiler}xx_test PATHS tests/systems/compiler_test.sh)
  list(APPEND tests conda_${compiler}xx_test)
endforeach()
foreach(test IN LISTS tests)
  kelpie_make_nightly(${test} TIMEOUT 10800)
  set_tests_properties(${test} PROPERTIES SKIP_RETURN_CODE 77 RUN_SERIAL ON)
endforeach()
