# One library a room. kelpie_room(tla/source SOURCES a.cpp b.cpp DEPENDS tla/ast) makes the
# static library kelpie_tla_source in that folder; DEPENDS names rooms, LINKS foreign libraries.
# The table of which room may depend on which is docs/contributing/architecture.md; tests/tidy holds includes to it.

add_library(kelpie_warnings INTERFACE)
target_compile_options(kelpie_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion
  -Wno-sign-conversion -Wnon-virtual-dtor -Woverloaded-virtual)
# g++ 12 reports false positives inside its own std::string and std::variant at -O2.
target_compile_options(kelpie_warnings INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict -Wno-maybe-uninitialized>
  $<$<AND:$<CXX_COMPILER_ID:Clang>,$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,18>>:-Wno-missing-designated-field-initializers>)
if(KELPIE_WERROR)
  target_compile_options(kelpie_warnings INTERFACE -Werror)
endif()
# Designated initialisers leave fields at their defaults on purpose.
target_compile_options(kelpie_warnings INTERFACE -Wno-missing-field-initializers)

include(${CMAKE_CURRENT_LIST_DIR}/build_time.cmake)

function(kelpie_room room)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS;LINKS" ${ARGN})
  string(REPLACE "/" "_" name "kelpie_${room}")
  list(TRANSFORM ARG_SOURCES PREPEND "${PROJECT_SOURCE_DIR}/${room}/")
  add_library(${name} STATIC ${ARG_SOURCES})
  target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR})
  list(TRANSFORM ARG_DEPENDS REPLACE "/" "_")
  list(TRANSFORM ARG_DEPENDS PREPEND "kelpie_")
  target_link_libraries(${name} PUBLIC ${ARG_DEPENDS} PRIVATE kelpie_warnings ${ARG_LINKS})
  set_property(TARGET ${name} PROPERTY KELPIE_FOLDER ${room})
  kelpie_unity(${name})
  kelpie_optimise(${name} ${room})
endfunction()
