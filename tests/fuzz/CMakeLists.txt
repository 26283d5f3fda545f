# Harnesses for what reads bytes of strangers. With KELPIE_FUZZ (preset fuzz, clang) each is a
# libFuzzer program; else it replays the kept inputs, so that those are a test of every build.
add_library(kelpie_fuzz_support STATIC fuzz.cpp)
target_include_directories(kelpie_fuzz_support PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_fuzz_support PRIVATE kelpie_warnings)
add_custom_target(fuzzers)

# kelpie_fuzz(name DEPENDS rooms... SEEDS more folders of inputs): <name>_fuzz.cpp, corpus/<name>, <name>.dict.
# The smoke run counts inputs, not seconds, from a fixed seed: the same everywhere.
function(kelpie_fuzz name)
  cmake_parse_arguments(ARG "" "RUNS" "DEPENDS;SEEDS" ${ARGN})
  set(program ${name}_fuzz)
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name} ${ARG_SEEDS})
  add_executable(${program} ${name}_fuzz.cpp)
  list(TRANSFORM ARG_DEPENDS REPLACE "/" "_")
  list(TRANSFORM ARG_DEPENDS PREPEND "kelpie_")
  target_link_libraries(${program} PRIVATE kelpie_fuzz_support ${ARG_DEPENDS} kelpie_warnings)
  target_compile_definitions(${program} PRIVATE KELPIE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  add_dependencies(fuzzers ${program})
  if(KELPIE_FUZZ)
    target_link_options(${program} PRIVATE -fsanitize=fuzzer)
    set(found ${CMAKE_CURRENT_BINARY_DIR}/found/${name})
    set(dict)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${name}.dict)
      set(dict -dict=${CMAKE_CURRENT_SOURCE_DIR}/${name}.dict)
    endif()
    # What an earlier run found would change what this one does.
    set(arguments -seed=1 -runs=${ARG_RUNS} -max_len=2048 -timeout=20 -rss_limit_mb=2048 -print_final_stats=1
      -artifact_prefix=${CMAKE_CURRENT_BINARY_DIR}/ ${dict} ${found} ${corpus})
    list(JOIN arguments " " arguments)
    add_test(NAME ${program}_smoke
      COMMAND sh -c "rm -rf ${found} && mkdir -p ${found} && exec $<TARGET_FILE:${program}> ${arguments}")
    set_tests_properties(${program}_smoke PROPERTIES LABELS "fuzz;sanitized" TIMEOUT 2400
      ENVIRONMENT "${kelpie_sanitizer_environment}")
  else()
    target_sources(${program} PRIVATE replay_main.cpp)
    add_test(NAME ${program}_replay COMMAND ${program} ${corpus})
    set_tests_properties(${program}_replay PROPERTIES LABELS "fuzz;sanitized" TIMEOUT 300)
    kelpie_covers(${program}_replay TARGETS ${program})
  endif()
  set_property(GLOBAL APPEND PROPERTY KELPIE_SANITIZED_TESTS ${program})
endfunction()

kelpie_fuzz(spec RUNS 3000 DEPENDS tla/resolve tla/syntax SEEDS ${PROJECT_SOURCE_DIR}/tests/tla/testdata)
kelpie_fuzz(cfg RUNS 20000 DEPENDS tla/resolve tla/syntax)
kelpie_fuzz(json RUNS 20000 DEPENDS trace/file trace/value)
kelpie_fuzz(log RUNS 20000 DEPENDS trace/order trace/file trace/value)
kelpie_fuzz(frames RUNS 20000 DEPENDS trace/file trace/value)
kelpie_fuzz(answer RUNS 5000 DEPENDS checker/drive)
kelpie_fuzz(time RUNS 20000)
target_sources(time_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/checker/driver/log/log_time.cpp)
if(KELPIE_FUZZ)
  target_compile_options(time_fuzz PRIVATE -fsanitize=fuzzer-no-link)
endif()
