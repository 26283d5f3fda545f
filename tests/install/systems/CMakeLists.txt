# Kelpie on other systems, with newer compilers than those of CI, and on Spark.
kelpie_test(page_size_test SOURCES page_size_test.cpp ../../traces/record_support.cpp ../../traces/support.cpp
  DEPENDS trace/record trace/file trace/value)
target_link_options(page_size_test PRIVATE LINKER:--wrap=mmap,--wrap=sysconf)
kelpie_covers(page_size_test PATHS tests/logs/testdata/release/killed-recorder/)

# The sources that have fallbacks, compiled again with them. No wrappers exist, so a call of Linux fails the link.
set(sources checker/base/assert checker/explore/store/large_memory checker/os/memory_guard trace/io/process trace/io/process_guard
  checker/os/stack checker/os/program_path checker/os/worker_pool trace/io/destination
  trace/io/program trace/io/temporary_path trace/file/json_write_value trace/record/ring_files checker/os/cgroup)
list(TRANSFORM sources REPLACE ".+" "../../../\\0.cpp")
kelpie_test(posix_fallbacks_test SOURCES posix_fallbacks_test.cpp ${sources} DEPENDS trace/value LINKS ${CMAKE_DL_LIBS})
target_compile_definitions(posix_fallbacks_test PRIVATE KELPIE_POSIX_FALLBACKS)
foreach(call close_range getdents64 madvise mallopt mremap pipe2 posix_fallocate prctl pthread_getattr_np sched_getaffinity
             posix_spawn_file_actions_addclosefrom_np setns)
  target_link_options(posix_fallbacks_test PRIVATE LINKER:--wrap=${call})
endforeach()

add_test(NAME debian13_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/debian13_test.sh ${PROJECT_BINARY_DIR})
kelpie_covers(debian13_test TARGETS kelpie_installed)
add_test(NAME aarch64_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/aarch64_test.sh ${PROJECT_BINARY_DIR})
kelpie_covers(aarch64_test TARGETS kelpie_command docs_test ONLY command PATHS command/package/)
set(tests debian13_test aarch64_test)
foreach(compiler g clang)
  add_test(NAME conda_${compiler}xx_test
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/compiler_test.sh ${compiler}++ ${CMAKE_CURRENT_BINARY_DIR})
  kelpie_covers(conda_${compiler}xx_test PATHS tests/install/systems/compiler_test.sh)
  list(APPEND tests conda_${compiler}xx_test)
endforeach()
add_test(NAME conda_macos_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/macos_test.py ${PROJECT_BINARY_DIR} ${CMAKE_CURRENT_BINARY_DIR}/macos)
kelpie_covers(conda_macos_test TARGETS kelpie-checker kelpie-trace PATHS tests/install/systems/macos_test.py)
list(APPEND tests conda_macos_test)
foreach(test IN LISTS tests)
  kelpie_make_nightly(${test} TIMEOUT 10800)
  set_tests_properties(${test} PROPERTIES SKIP_RETURN_CODE 77 RUN_SERIAL ON)
endforeach()

add_test(NAME spark_cluster_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/spark_cluster_test.py
  ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/tests/spark)
kelpie_covers(spark_cluster_test TARGETS kelpie_command ONLY checker/entities
  PATHS python/kelpie/spark.py python/kelpie/spark_job/ tests/install/systems/spark_cluster_test.py tests/entities/spark/spark_fixture.py)
kelpie_make_nightly(spark_cluster_test TIMEOUT 1800)
set_tests_properties(spark_cluster_test PROPERTIES SKIP_RETURN_CODE 77 RUN_SERIAL ON)
