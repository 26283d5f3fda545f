# One library a room. kelpie_room(tla/source SOURCES a.cpp b.cpp DEPENDS tla/ast) makes the
# static library kelpie_tla_source in that folder; DEPENDS names rooms, LINKS foreign libraries.
# The table of which room may depend on which is docs/contributing/architecture.md; tests/tidy holds includes to it.

add_library(kelpie_warnings INTERFACE)
target_compile_options(kelpie_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion
  -Wno-sign-conversion -Wnon-virtual-dtor -Woverloaded-virtual)
# g++ 12 reports false positives inside its own std::string and std::variant at -O2.
target_compile_options(kelpie_warnings INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict -Wno-maybe-uninitialized>
  $<$<AND:$<CXX_COMPILER_ID:Clang>,$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,18>>:-Wno-missing-designated-field-initializers>)
# g++ 13 and later take every reference that a temporary returns, such as symbol().text(), for one into the temporary.
target_compile_options(kelpie_warnings INTERFACE
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,13>>:-Wno-dangling-reference>)
if(KELPIE_WERROR)
  target_compile_options(kelpie_warnings INTERFACE -Werror)
endif()
# Designated initialisers leave fields at their defaults on purpose.
target_compile_options(kelpie_warnings INTERFACE -Wno-missing-field-initializers)

include(${CMAKE_CURRENT_LIST_DIR}/build_time.cmake)

# Makes the target `name` an interface of the unit that its library shares with the other `members`.
function(kelpie_join_unit name members sources depends links)
  list(GET members 0 first)
  list(TRANSFORM members REPLACE "/" "_")
  list(GET members 0 unit)
  set(unit kelpie_unit_${unit})
  list(TRANSFORM members PREPEND "kelpie_")
  if(NOT TARGET ${unit})
    add_library(${unit} STATIC)
    target_include_directories(${unit} PUBLIC ${PROJECT_SOURCE_DIR})
    target_link_libraries(${unit} PRIVATE kelpie_warnings)
    kelpie_unity(${unit})
    kelpie_optimise(${unit} ${first})
  endif()
  target_sources(${unit} PRIVATE ${sources})
  set(outside ${depends})
  list(REMOVE_ITEM outside ${members})
  target_link_libraries(${unit} PRIVATE ${outside} ${links})

  # An interface library is a target of the build tool only if it has a source.
  add_library(${name} INTERFACE ${CMAKE_CURRENT_LIST_FILE})
  add_dependencies(${name} ${unit})
  target_link_libraries(${name} INTERFACE ${unit} ${depends})
  set_target_properties(${name} PROPERTIES KELPIE_UNIT ${unit} KELPIE_MEMBER_LINKS "${depends}")
endfunction()

# Sets `result` to the target that compiles the sources of the library `name`.
function(kelpie_compiling_target name result)
  get_property(unit TARGET ${name} PROPERTY KELPIE_UNIT)
  if(NOT unit)
    set(unit ${name})
  endif()
  set(${result} ${unit} PARENT_SCOPE)
endfunction()

function(kelpie_room room)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS;LINKS" ${ARGN})
  string(REPLACE "/" "_" name "kelpie_${room}")
  list(TRANSFORM ARG_SOURCES PREPEND "${PROJECT_SOURCE_DIR}/${room}/")
  list(TRANSFORM ARG_DEPENDS REPLACE "/" "_")
  list(TRANSFORM ARG_DEPENDS PREPEND "kelpie_")
  kelpie_unit_members(${room} members)
  if(members)
    kelpie_join_unit(${name} "${members}" "${ARG_SOURCES}" "${ARG_DEPENDS}" "${ARG_LINKS}")
  else()
    add_library(${name} STATIC ${ARG_SOURCES})
    target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR})
    target_link_libraries(${name} PUBLIC ${ARG_DEPENDS} PRIVATE kelpie_warnings ${ARG_LINKS})
    kelpie_unity(${name})
    kelpie_optimise(${name} ${room})
  endif()
  set_property(TARGET ${name} PROPERTY KELPIE_FOLDER ${room})
endfunction()
