# Kelpie on other systems, with newer compilers than those of CI, and on Spark.
kelpie_test(page_size_test SOURCES page_size_test.cpp ../trace/record_support.cpp ../trace/support.cpp
  DEPENDS trace/record trace/file trace/value)
target_link_options(page_size_test PRIVATE LINKER:--wrap=mmap,--wrap=sysconf)
kelpie_covers(page_size_test PATHS tests/inputs/testdata/release/killed-recorder/)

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

add_test(NAME spark_cluster_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/spark_cluster_test.py
  ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/tests/spark)
kelpie_covers(spark_cluster_test TARGETS kelpie_command ONLY checker/entities
  PATHS python/kelpie/spark.py tests/systems/spark_cluster_test.py tests/evidence/spark_fixture.py)
kelpie_make_nightly(spark_cluster_test TIMEOUT 1800)
set_tests_properties(spark_cluster_test PROPERTIES SKIP_RETURN_CODE 77 RUN_SERIAL ON)
