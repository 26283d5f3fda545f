cmake_minimum_required(VERSION 3.25)
if(NOT CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  project(kelpie LANGUAGES CXX)  # no VERSION: it would become that of a parent project that has none
  include(cmake/subproject.cmake)
  return()
endif()
project(kelpie VERSION 0.1.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
# Programs find the modules that they load when they need them beside themselves.
set(CMAKE_BUILD_RPATH "$ORIGIN")
set(CMAKE_INSTALL_RPATH "$ORIGIN")

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

option(KELPIE_WERROR "Treat warnings as errors" ON)
option(KELPIE_TESTS "Build the tests" ON)
option(KELPIE_BENCH "Build the benchmarks" ON)
option(KELPIE_FUZZ "Link the harnesses of tests/fuzz with libFuzzer; needs clang" OFF)
set(KELPIE_SANITIZE "" CACHE STRING "Sanitizers for all our code, e.g. address,undefined or thread")

find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE})
endif()

if(KELPIE_SANITIZE)
  add_compile_options(-fsanitize=${KELPIE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${KELPIE_SANITIZE})
endif()

if(KELPIE_FUZZ)
  if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    message(FATAL_ERROR "KELPIE_FUZZ needs clang: -DCMAKE_CXX_COMPILER=clang++, or the preset fuzz")
  endif()
endif()

include(cmake/rooms.cmake)

find_package(Threads REQUIRED)

add_subdirectory(tla)
add_subdirectory(trace)
if(KELPIE_FUZZ)
  # Only the libraries that the harnesses link need coverage feedback.
  foreach(library tla_source tla_ast tla_grammar tla_syntax tla_resolve trace_proto trace_value trace_file)
    target_compile_options(kelpie_${library} PRIVATE -fsanitize=fuzzer-no-link)
    set_target_properties(kelpie_${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they have other flags
  endforeach()
endif()
add_custom_target(generated_headers DEPENDS kelpie_tla_grammar_sources kelpie_trace_proto_sources)
add_subdirectory(impl)
add_subdirectory(checker)
if(KELPIE_FUZZ)
  # The tests spend little time in these libraries, and optimising their instrumented code takes minutes.
  foreach(library checker_report checker_load checker_minimize checker_cli)
    target_compile_options(kelpie_${library} PRIVATE -O0)
    set_target_properties(kelpie_${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they have other flags
  endforeach()
endif()
include(cmake/install.cmake)
if(KELPIE_TESTS)
  enable_testing()
  find_package(GTest REQUIRED)
  add_subdirectory(tests)
endif()
if(KELPIE_BENCH)
  find_package(benchmark REQUIRED)
  add_subdirectory(bench)
endif()
