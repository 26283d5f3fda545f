# What keeps a build from nothing short: unity builds, and optimisation only where the programs spend their time.

# A source file spends most of its compile time on headers and on the templates that it instantiates, so the files of a
# library are compiled together. tests/tidy checks that their file-local names differ. The default does not depend on
# what is installed, so every machine builds the same translation units.
option(KELPIE_UNITY "Compile the files of a library together" ON)

function(kelpie_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KELPIE_UNITY} UNITY_BUILD_BATCH_SIZE 40)
endfunction()

# kelpie_program_alias(name program): `name` is a target that builds the program, and a link to it in bin/.
function(kelpie_program_alias name program)
  add_custom_target(${name})
  add_dependencies(${name} ${program})
  file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  file(CREATE_LINK ${program} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} SYMBOLIC)
endfunction()

# Small cold libraries that share one unit, because a unit costs seconds however little it holds. No library outside a
# group may lie between two of its members. Their targets are interfaces of the library kelpie_unit_<first member>.
set(kelpie_shared_units
  "tla/source tla/ast"
  "checker/base checker/program"
  "checker/report checker/stored"
  "checker/recheck checker/os checker/load"
  "checker/monitor checker/minimize"
  "impl/drive impl/main"
  "impl/rpc impl/etcd")

# Sets `result` to the libraries that share a unit with `library`, itself included, or to nothing.
function(kelpie_unit_members library result)
  set(${result} "" PARENT_SCOPE)
  foreach(group IN LISTS kelpie_shared_units)
    string(REPLACE " " ";" members "${group}")
    if(KELPIE_UNITY AND library IN_LIST members)
      set(${result} ${members} PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

# A release build compiles all code with -O1, except the hot files.
add_compile_options($<$<AND:$<CONFIG:Release>,$<NOT:$<BOOL:$<TARGET_PROPERTY:KELPIE_IS_HOT>>>>:-O1>)

# hot_files.txt lists the hot files of the checker. Those of these libraries get -O3, because they run for every state.
set(kelpie_state_libraries checker/eval checker/explore checker/refine checker/value trace/record trace/value)
# These get -O2, with the inlining of the above.
set(kelpie_event_libraries checker/driver checker/entities checker/liveness checker/observe checker/symbolic trace/file trace/order)
# The profile does not cover these libraries, so all their files are hot. Those of the reference system get -O2.
set(kelpie_unprofiled_hot_libraries "trace/record|impl/(actors|cluster|env|machines|node|rocks|sim|store|wal|wire)")
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/hot_files.txt kelpie_hot_files REGEX "^[^#]")
list(TRANSFORM kelpie_hot_files PREPEND ${PROJECT_SOURCE_DIR}/)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/hot_files.txt)

# `./kelpie package` builds one folder with both values in turn, and runs bench/training.py in between.
set(KELPIE_PROFILE "" CACHE STRING "Profile-guided optimisation with g++: generate, use, or empty")
if(KELPIE_PROFILE STREQUAL "generate")
  set(kelpie_profile_options -fprofile-generate -ftest-coverage)
  add_link_options(-fprofile-generate)
elseif(KELPIE_PROFILE STREQUAL "use")
  # Threads lose some counts. Functions that the training never calls stay optimised for speed.
  set(kelpie_profile_options -fprofile-use -fprofile-correction -fprofile-partial-training -Werror=missing-profile)
elseif(KELPIE_PROFILE)
  message(FATAL_ERROR "KELPIE_PROFILE is '${KELPIE_PROFILE}'; give generate or use, or leave it empty")
endif()

# g++ limits inlining per translation unit, and a unity build reaches the default limit before the hot loops.
set(kelpie_hot_inlining $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=120>)

# The sanitized tests spend less time running cold code than the compiler needs to optimise it. They run the parser
# and the compiler of specifications too often for that.
set(kelpie_cold_options $<$<CONFIG:Release>:-O1> $<$<BOOL:${KELPIE_FUZZ}>:-O0>)
set(kelpie_loading_libraries tla/source tla/ast tla/grammar tla/syntax tla/resolve checker/base checker/program)

# Compiles the files of `target` that are not in `hot` as a unit of their own. The others are split into units of
# `size` files, which bounds the rebuild after an edit.
function(kelpie_split_cold_sources target hot size)
  get_target_property(cold ${target} SOURCES)
  list(REMOVE_ITEM cold ${hot})
  if(NOT cold)
    return()
  elseif(NOT KELPIE_UNITY)
    set_source_files_properties(${cold} PROPERTIES COMPILE_OPTIONS "${kelpie_cold_options}")
  endif()
  set(index 0)
  foreach(source IN LISTS hot)
    math(EXPR unit "${index} / ${size}")
    math(EXPR index "${index} + 1")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP hot${unit})
  endforeach()
  set_source_files_properties(${cold} PROPERTIES UNITY_GROUP cold)
  # The linker must see the optimised copies of templates first.
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP SOURCES "${hot};${cold}")
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/Unity/unity_cold_cxx.cxx
    PROPERTIES COMPILE_OPTIONS "${kelpie_cold_options}")
endfunction()

function(kelpie_optimise target library)
  get_target_property(sources ${target} SOURCES)
  set(hot)
  if(library MATCHES "^(${kelpie_unprofiled_hot_libraries})$")
    set(hot ${sources})
  elseif(library IN_LIST kelpie_state_libraries OR library IN_LIST kelpie_event_libraries)
    target_compile_options(${target} PRIVATE ${kelpie_profile_options})
    if(KELPIE_PROFILE)
      # Both compilations must see the same paths, and ccache makes them relative only where it can cache.
      set_property(TARGET ${target} PROPERTY CXX_COMPILER_LAUNCHER)
    endif()
    foreach(source IN LISTS sources)
      if(source IN_LIST kelpie_hot_files)
        list(APPEND hot ${source})
      endif()
    endforeach()
  endif()
  if(hot)
    set_property(TARGET ${target} PROPERTY KELPIE_IS_HOT ON)
    if(NOT library MATCHES "^impl/")
      target_compile_options(${target} PRIVATE ${kelpie_hot_inlining})
    endif()
    if(NOT library IN_LIST kelpie_state_libraries)
      target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O2>)
    endif()
    kelpie_split_cold_sources(${target} "${hot}" 24)
    return()
  endif()
  if(NOT library IN_LIST kelpie_loading_libraries)
    target_compile_options(${target} PRIVATE ${kelpie_cold_options})
  endif()
endfunction()

# Appends to the list `result` the product's static libraries that `target` links, lower layers first.
function(kelpie_collect_libraries target result)
  get_property(linked TARGET ${target} PROPERTY LINK_LIBRARIES)
  get_property(through_unit TARGET ${target} PROPERTY KELPIE_MEMBER_LINKS)
  get_property(unit TARGET ${target} PROPERTY KELPIE_UNIT)
  list(APPEND linked ${through_unit} ${unit})
  list(FILTER linked INCLUDE REGEX "^kelpie_(tla|trace|impl|checker|unit)")
  foreach(library IN LISTS linked)
    if(NOT library IN_LIST ${result})
      kelpie_collect_libraries(${library} ${result})
      get_property(type TARGET ${library} PROPERTY TYPE)
      if(NOT type STREQUAL "INTERFACE_LIBRARY")
        list(APPEND ${result} ${library})
      endif()
    endif()
  endforeach()
  set(${result} ${${result}} PARENT_SCOPE)
endfunction()

# kelpie_link_optimised_first(program [except...]): the linker keeps the first copy that it sees of each template and
# inline function. This puts the optimised libraries first, so that they do not call the copies of unoptimised code.
function(kelpie_link_optimised_first program)
  set(libraries)
  kelpie_collect_libraries(${program} libraries)
  set(files)
  foreach(library IN LISTS libraries)
    get_property(is_hot TARGET ${library} PROPERTY KELPIE_IS_HOT)
    if(is_hot AND NOT library IN_LIST ARGN)
      list(APPEND files $<TARGET_FILE:${library}>)
    endif()
  endforeach()
  if(files AND APPLE)
    list(TRANSFORM files PREPEND "LINKER:-force_load,")
    target_link_options(${program} PRIVATE ${files})
  elseif(files)
    target_link_options(${program} PRIVATE LINKER:--whole-archive ${files} LINKER:--no-whole-archive)
  endif()
endfunction()
