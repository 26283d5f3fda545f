# How tests are declared. Many tests share one program, because compiling and linking cost more than most tests
# take to run. ctest runs the program once per kelpie_test, each time on that test's source files.
#
#   kelpie_add_tests_to(cli_tests)
#   kelpie_test(cli_hidden_test SOURCES hidden_test.cpp orders_test.cpp DEPENDS checker/cli)
#   kelpie_law(hidden_long_test OF cli_hidden_test FILTER HiddenLaws.*)
#
# tests/tiers.cmake says when a test runs.

# clang 14's LeakSanitizer takes a thread's block of a loaded library (Z3 has some) for one of an older glibc when it
# begins 16 bytes behind a page, reads its place where there is none, and dies at the end of a test that passed. Blocks
# are found without it: glibc allocates them, and they hang from what is searched.
set(kelpie_sanitizer_environment ASAN_OPTIONS=intercept_tls_get_addr=0)

# The tests of these folders have the label `sanitized`, and the preset fuzz builds and runs them. Compiling the checker
# under sanitizers takes long, so the tests that need it get the label only at night, in the preset sanitize-all.
option(KELPIE_SANITIZE_ALL "Also label checker_tests and the tests that say SANITIZED, and shorten no test" OFF)
set(kelpie_sanitized_folders support language traces)
if(KELPIE_SANITIZE_ALL)
  list(APPEND kelpie_sanitized_folders engine laws)
endif()

# For kelpie_covers: what a test of `explore` or `tlc` covers.
set(kelpie_model_checker tla trace/io trace/options checker/base checker/value checker/program checker/eval
  checker/symbolic checker/liveness checker/explore checker/monitor checker/load checker/os checker/report checker/tlc
  checker/cli)

# For test code that computes much itself, such as oracles and generators. Other test code is not optimised.
set(kelpie_test_optimisation $<IF:$<AND:$<CONFIG:Release,RelWithDebInfo>,$<NOT:$<BOOL:${KELPIE_FUZZ}>>>,-O1,-O0>)

function(kelpie_add_test_executable program is_optimised)
  add_executable(${program})
  target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${program} PRIVATE kelpie_test_main kelpie_test_seeds kelpie_warnings kelpie_places
    GTest::gtest GTest::gmock)
  target_compile_options(${program} PRIVATE $<IF:$<BOOL:${is_optimised}>,${kelpie_test_optimisation},-O0>)
endfunction()

# kelpie_test_program(name [OPTIMISED] [REPLACES target] [IN program]): the program of the kelpie_test calls that follow
# in this folder. Its files are compiled together, so each *_test.cpp puts its tests in a namespace named after the file.
# REPLACES names a library whose code the program defines itself. IN names a program that several small folders share;
# `name` is then another name of it.
function(kelpie_test_program program)
  cmake_parse_arguments(ARG "OPTIMISED" "REPLACES;IN" "" ${ARGN})
  if(ARG_IN)
    kelpie_program_alias(${program} ${ARG_IN})
    set(kelpie_folder_program ${ARG_IN} PARENT_SCOPE)
    return()
  endif()
  kelpie_add_test_executable(${program} ${ARG_OPTIMISED})
  kelpie_unity(${program})
  set_target_properties(${program} PROPERTIES UNITY_BUILD_BATCH_SIZE 32)
  cmake_language(EVAL CODE "cmake_language(DEFER CALL kelpie_link_optimised_first ${program} ${ARG_REPLACES})")
  set(kelpie_folder_program ${program} PARENT_SCOPE)
endfunction()

# kelpie_add_tests_to(program): the kelpie_test calls that follow in this folder add to a program of tests/CMakeLists.txt.
function(kelpie_add_tests_to program)
  set(kelpie_folder_program ${program} PARENT_SCOPE)
endfunction()

# kelpie_test(name [SANITIZED] [ALONE | IN program] SOURCES ... DEPENDS libraries... LINKS ... LABELS ... TIMEOUT seconds):
# one ctest entry. With ALONE, or in a folder without a program, the test is a program of its own with the same name. IN
# names another program than that of the folder.
function(kelpie_test name)
  cmake_parse_arguments(ARG "SANITIZED;ALONE" "TIMEOUT;IN" "SOURCES;DEPENDS;LINKS;LABELS" ${ARGN})
  if(ARG_IN)
    set(program ${ARG_IN})
  elseif(ARG_ALONE OR NOT kelpie_folder_program)
    set(program ${name})
    kelpie_add_test_executable(${program} OFF)
    kelpie_unity(${program})
  else()
    set(program ${kelpie_folder_program})
  endif()
  get_property(sources TARGET ${program} PROPERTY SOURCES)
  foreach(source IN LISTS ARG_SOURCES)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    list(APPEND sources ${source})
  endforeach()
  list(REMOVE_DUPLICATES sources)
  set_property(TARGET ${program} PROPERTY SOURCES ${sources})
  list(TRANSFORM ARG_DEPENDS REPLACE "/" "_")
  list(TRANSFORM ARG_DEPENDS PREPEND "kelpie_")
  target_link_libraries(${program} PRIVATE ${ARG_DEPENDS} ${ARG_LINKS})

  file(RELATIVE_PATH here ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  foreach(source IN LISTS ARG_SOURCES)
    cmake_path(SET path NORMALIZE ${here}/${source})
    kelpie_covers(${name} PATHS ${path})
  endforeach()
  kelpie_covers(${name} PROGRAM ${program} LIBRARIES ${ARG_DEPENDS} ${ARG_LINKS})

  list(FILTER ARG_SOURCES INCLUDE REGEX "_test\\.cpp$")
  list(JOIN ARG_SOURCES "," files)
  set_property(GLOBAL PROPERTY KELPIE_COMMAND_OF_${name} $<TARGET_FILE:${program}> --sources=${files})
  add_test(NAME ${name} COMMAND ${program} --sources=${files})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 1800)
  endif()
  # Against hangs alone: a busy machine is no failure.
  if(KELPIE_SANITIZE_ALL)
    math(EXPR ARG_TIMEOUT "16 * ${ARG_TIMEOUT}")
  elseif(KELPIE_SANITIZE)
    math(EXPR ARG_TIMEOUT "4 * ${ARG_TIMEOUT}")
  endif()
  get_filename_component(folder ${CMAKE_CURRENT_SOURCE_DIR} NAME)
  if((ARG_SANITIZED AND KELPIE_SANITIZE_ALL) OR folder IN_LIST kelpie_sanitized_folders)
    list(APPEND ARG_LABELS sanitized)
    set_property(GLOBAL APPEND PROPERTY KELPIE_SANITIZED_TESTS ${program})
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABELS}" TIMEOUT ${ARG_TIMEOUT})
  if(KELPIE_SANITIZE)
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "${kelpie_sanitizer_environment}")
  endif()
endfunction()

# kelpie_nightly(name OF test [FILTER gtest-filter | COMMAND word...] [LAUNCHER word...] TIMEOUT seconds
# ENVIRONMENT VAR=value...): a longer run of a test. A test that kelpie_test did not declare needs COMMAND.
function(kelpie_nightly name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "OF;FILTER;TIMEOUT" "COMMAND;LAUNCHER;ENVIRONMENT")
  get_property(command GLOBAL PROPERTY KELPIE_COMMAND_OF_${ARG_OF})
  if(ARG_FILTER)
    list(APPEND command --gtest_filter=${ARG_FILTER})
  endif()
  add_test(NAME ${name} COMMAND ${ARG_LAUNCHER} ${command} ${ARG_COMMAND})
  kelpie_make_nightly(${name} TIMEOUT ${ARG_TIMEOUT})
  set_property(TEST ${name} PROPERTY ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${ARG_ENVIRONMENT})
  set_property(GLOBAL PROPERTY KELPIE_ORIGINAL_OF_${name} ${ARG_OF})
endfunction()

# kelpie_law(name [SECONDS n] arguments of kelpie_nightly...): at night, each law that it selects runs for this CPU time
# (default: 45) from new seeds. tests/support/seeds.h says how a law takes its seeds.
function(kelpie_law name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "SECONDS" "")
  if(NOT ARG_SECONDS)
    set(ARG_SECONDS 45)
  endif()
  kelpie_nightly(${name} ${ARG_UNPARSED_ARGUMENTS} TIMEOUT 7200
    LAUNCHER bash ${PROJECT_SOURCE_DIR}/tests/support/new_seeds.sh ${ARG_SECONDS})
  set_property(GLOBAL PROPERTY KELPIE_TIER_OF_${name} laws)
endfunction()

# kelpie_sample(test CASES n [FILTER gtest-filter | COMMAND word...]): the test
# `<test>_sample` of the tier `quick` runs the first n seeds of the selected laws of a test that is in `ci`.
function(kelpie_sample test)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "CASES;FILTER" "COMMAND")
  get_property(command GLOBAL PROPERTY KELPIE_COMMAND_OF_${test})
  if(ARG_FILTER)
    list(APPEND command --gtest_filter=${ARG_FILTER})
  endif()
  add_test(NAME ${test}_sample COMMAND ${command} ${ARG_COMMAND})
  set_property(TEST ${test}_sample PROPERTY TIMEOUT 1800)
  get_property(environment TEST ${test} PROPERTY ENVIRONMENT)
  set_property(TEST ${test}_sample PROPERTY ENVIRONMENT ${environment} KELPIE_CASES=${ARG_CASES})
  set_property(GLOBAL PROPERTY KELPIE_ORIGINAL_OF_${test}_sample ${test})
  set_property(GLOBAL PROPERTY KELPIE_TIER_OF_${test}_sample quick)
endfunction()

# Python tests import the modules of tests/support by their names, and all others by their paths from tests/.
set(kelpie_python_path PYTHONPATH=${PROJECT_SOURCE_DIR}/tests:${PROJECT_SOURCE_DIR}/tests/support)

# kelpie_evidence_tests([EXCEPT file...] [PATHS path...]): each NAME_test.py of this folder is the test evidence_NAME_test,
# which runs the checker on logs that it writes. PATHS are those of other folders that the tests import from.
function(kelpie_evidence_tests)
  cmake_parse_arguments(ARG "" "" "EXCEPT;PATHS" ${ARGN})
  file(RELATIVE_PATH here ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.py)
  list(REMOVE_ITEM files ${ARG_EXCEPT})
  foreach(file IN LISTS files)
    cmake_path(GET file STEM stem)
    set(name evidence_${stem})
    set(command python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    add_test(NAME ${name} COMMAND ${command})
    set_tests_properties(${name} PROPERTIES LABELS evidence TIMEOUT 1800
      ENVIRONMENT "KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};${kelpie_python_path}")
    set_property(GLOBAL PROPERTY KELPIE_COMMAND_OF_${name} ${command})
    set_property(GLOBAL APPEND PROPERTY KELPIE_EVIDENCE_FILES ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    set(more_folders "")
    if(name MATCHES "diff|gates|baseline|notice")
      set(more_folders checker/diff)
    endif()
    if(name MATCHES "slicing|ownership|entit")
      set(more_folders checker/slice checker/load checker/entities checker/diff)
    endif()
    kelpie_covers(${name} TARGETS kelpie-checker kelpie-trace PATHS ${here}/${file} ${ARG_PATHS}
      ONLY trace checker/observe checker/refine checker/driver checker/report checker/ci checker/init checker/cli ${more_folders})
  endforeach()
endfunction()

# kelpie_evidence_law(name test [unittest option...] [SECONDS n]): kelpie_law for such a test.
function(kelpie_evidence_law name test)
  kelpie_law(${name} OF ${test} ENVIRONMENT ${kelpie_python_path} COMMAND ${ARGN})
endfunction()

# kelpie_evidence_samples(NAME... CASES n): kelpie_sample of the laws of each evidence_NAME_test.
function(kelpie_evidence_samples)
  cmake_parse_arguments(ARG "" "CASES" "" ${ARGN})
  foreach(name IN LISTS ARG_UNPARSED_ARGUMENTS)
    kelpie_sample(evidence_${name}_test CASES ${ARG_CASES} COMMAND -k _law_)
  endforeach()
endfunction()

# kelpie_start_first(test...): ctest starts these long tests before the others, so that no core idles at the end.
function(kelpie_start_first)
  set_tests_properties(${ARGN} PROPERTIES COST 200)
endfunction()

# kelpie_threads_test(name SOURCES ... DEPENDS ... LINKS ... [FILTER gtest-filter] [ENVIRONMENT VAR=value...]): tests that
# run several threads, for the preset tsan. It has the label `threads`, and exists only under the thread sanitizer. It is
# a program of its own, so that the preset compiles no other test.
function(kelpie_threads_test name)
  cmake_parse_arguments(ARG "" "FILTER" "SOURCES;DEPENDS;LINKS;ENVIRONMENT" ${ARGN})
  if(NOT KELPIE_SANITIZE STREQUAL "thread")
    return()
  endif()
  kelpie_test(${name} ALONE SOURCES ${ARG_SOURCES} DEPENDS ${ARG_DEPENDS} LINKS ${ARG_LINKS} LABELS threads TIMEOUT 1800)
  if(ARG_FILTER)
    list(APPEND ARG_ENVIRONMENT GTEST_FILTER=${ARG_FILTER})
  endif()
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT ${ARG_ENVIRONMENT})
  set_property(GLOBAL APPEND PROPERTY KELPIE_THREADS_TESTS ${name})
endfunction()

# kelpie_shorten(test VAR=value...): the environment of a test under sanitizers, where a case takes over ten times as
# long. The release build and the preset sanitize-all run the test whole.
function(kelpie_shorten test)
  if(KELPIE_SANITIZE AND NOT KELPIE_SANITIZE_ALL)
    set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT ${ARGN})
  endif()
endfunction()
