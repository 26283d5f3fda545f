# What keeps a build from nothing short: unity builds, and optimisation only where the programs spend their time.

# A source file spends most of its compile time on headers and on the templates that it instantiates, so the files of a
# library are compiled together. tests/tidy checks that their file-local names differ. The default does not depend on
# what is installed, so every machine builds the same translation units.
option(KELPIE_UNITY "Compile the files of a library together" ON)

function(kelpie_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KELPIE_UNITY} UNITY_BUILD_BATCH_SIZE 40)
endfunction()

# A release build gives -O3 to the libraries that run for every event or state, -O1 to those that run once per command,
# and -O2 to the others.
set(kelpie_hot_libraries checker/value checker/eval checker/explore checker/observe checker/refine checker/driver
  trace/value trace/file trace/order trace/record)
set(kelpie_cold_libraries tla/pluscal checker/monitor checker/tlc
  checker/cli checker/init checker/load checker/minimize checker/os checker/report checker/ci
  trace/cli trace/options impl/main impl/rpc impl/etcd impl/server impl/torture)

function(kelpie_optimise target library)
  if(library IN_LIST kelpie_cold_libraries)
    # The sanitized tests spend less time running these libraries than the compiler needs to optimise them.
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1> $<$<BOOL:${KELPIE_FUZZ}>:-O0>)
  elseif(library IN_LIST kelpie_hot_libraries)
    # g++ limits inlining per translation unit, and a unity build reaches the default limit before the hot loops.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=120>)
  else()
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O2>)
  endif()
endfunction()

# Appends to the list `result` the product's static libraries that `target` links, lower layers first.
function(kelpie_collect_libraries target result)
  get_property(linked TARGET ${target} PROPERTY LINK_LIBRARIES)
  list(FILTER linked INCLUDE REGEX "^kelpie_(tla|trace|impl|checker)")
  foreach(library IN LISTS linked)
    if(NOT library IN_LIST ${result})
      kelpie_collect_libraries(${library} ${result})
      list(APPEND ${result} ${library})
    endif()
  endforeach()
  set(${result} ${${result}} PARENT_SCOPE)
endfunction()

# kelpie_link_optimised_first(program [except...]): the linker keeps the first copy that it sees of each template and
# inline function. This puts the optimised libraries first, so that they do not call the copies of unoptimised code.
function(kelpie_link_optimised_first program)
  set(libraries)
  kelpie_collect_libraries(${program} libraries)
  list(TRANSFORM kelpie_cold_libraries REPLACE "(.*)/(.*)" "kelpie_\\1_\\2" OUTPUT_VARIABLE cold)
  list(REMOVE_ITEM libraries ${cold} ${ARGN})
  if(libraries)
    list(TRANSFORM libraries REPLACE ".+" "$<TARGET_FILE:\\0>")
    target_link_options(${program} PRIVATE LINKER:--whole-archive ${libraries} LINKER:--no-whole-archive)
  endif()
endfunction()
