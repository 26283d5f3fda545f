# Headers of the C++ library and of GoogleTest, compiled once for a build that begins from nothing: about a third of the compiler's time.
# A build that keeps its objects in ccache does without, because each of its files is kept by what it includes.
if(CCACHE)
  option(KELPIE_PRECOMPILED "Precompile headers that nearly every file includes" OFF)
else()
  option(KELPIE_PRECOMPILED "Precompile headers that nearly every file includes" ON)
endif()

if(KELPIE_PRECOMPILED)
  # g++ 12 takes what it inlines from a precompiled header for ours, and warns about the C++ library.
  target_compile_options(kelpie_warnings INTERFACE
    $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow -Wno-stringop-overread -Wno-array-bounds -Wno-free-nonheap-object>)
  set(headers <algorithm> <array> <cstddef> <cstdint> <functional> <map> <memory> <optional> <set> <span> <string>
    <string_view> <unordered_map> <utility> <variant> <vector>)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/precompiled/empty.cpp CONTENT "" @ONLY)
  add_library(kelpie_precompiled OBJECT ${CMAKE_BINARY_DIR}/precompiled/empty.cpp)
  target_link_libraries(kelpie_precompiled PRIVATE kelpie_warnings)  # a flag of difference, and it is refused
  target_precompile_headers(kelpie_precompiled PRIVATE ${headers})
  if(KELPIE_TESTS)
    add_library(kelpie_precompiled_test OBJECT ${CMAKE_BINARY_DIR}/precompiled/empty.cpp)
    target_link_libraries(kelpie_precompiled_test PRIVATE kelpie_warnings GTest::gtest GTest::gmock)
    target_compile_options(kelpie_precompiled_test PRIVATE ${kelpie_test_optimisation})
    target_precompile_headers(kelpie_precompiled_test PRIVATE ${headers} <gtest/gtest.h> <gmock/gmock.h>)
  endif()
endif()

# Eight files of a room compiled as one: what they include is read, and what they instantiate is made, once. On its own each
# file takes 2 to 3 times as long. Here too a build with ccache does better without, and sees when a file misses an include.
# That they can be compiled together is held by tests/tidy (CheckHelpers).
if(CCACHE)
  option(KELPIE_UNITY "Compile the files of a room together" OFF)
else()
  option(KELPIE_UNITY "Compile the files of a room together" ON)
endif()

# kelpie_precompile(target [test]): the target's files begin with what was precompiled; those of a library are compiled
# together.
function(kelpie_precompile target)
  if(NOT "test" IN_LIST ARGN)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ${KELPIE_UNITY})
  endif()
  if(KELPIE_PRECOMPILED)
    set(from kelpie_precompiled)
    if("test" IN_LIST ARGN)
      set(from kelpie_precompiled_test)
    endif()
    target_precompile_headers(${target} REUSE_FROM ${from})
  endif()
endfunction()
