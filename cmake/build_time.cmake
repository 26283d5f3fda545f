# What keeps a build from nothing short: unity builds, and optimisation only where the programs spend their time.

# A source file spends most of its compile time on headers and on the templates that it instantiates, so the files of a
# library are compiled together. tests/tidy checks that their file-local names differ. A build with ccache compiles each
# file alone, which suits small changes and finds missing includes.
if(CCACHE)
  option(KELPIE_UNITY "Compile the files of a library together" OFF)
else()
  option(KELPIE_UNITY "Compile the files of a library together" ON)
endif()

function(kelpie_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KELPIE_UNITY} UNITY_BUILD_BATCH_SIZE 40)
endfunction()

# A release build gives -O3 to the libraries that run for every event or state, -O1 to those that run once per command,
# and -O2 to the others.
set(kelpie_hot_libraries checker/value checker/eval checker/explore checker/observe checker/refine checker/driver
  trace/value trace/file trace/order trace/record)
set(kelpie_cold_libraries checker/cli checker/load checker/minimize checker/os checker/report trace/cli
  trace/options impl/main)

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
