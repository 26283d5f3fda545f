# What keeps a build from nothing short: unity builds, and optimisation only where the programs spend their time.

# A source file spends most of its compile time on headers and on the templates that it instantiates, so the files of a
# library are compiled together. tests/tidy checks that their file-local names differ. The default does not depend on
# what is installed, so every machine builds the same translation units.
option(KELPIE_UNITY "Compile the files of a library together" ON)

function(kelpie_unity target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${KELPIE_UNITY} UNITY_BUILD_BATCH_SIZE 40)
endfunction()

# A release build gives -O3 to the libraries that run for every state, -O1 to those that run once per command or take
# little of a check's time, and -O2 to the others.
set(kelpie_hot_libraries checker/value checker/eval checker/explore checker/refine trace/value trace/record)
set(kelpie_reading_libraries trace/file trace/order checker/observe)  # -O2, with the inlining of the hot ones
set(kelpie_loading_libraries tla/source tla/ast tla/grammar tla/syntax tla/resolve checker/program)  # -O1 under sanitizers too
set(kelpie_cold_libraries ${kelpie_loading_libraries} tla/pluscal
  checker/base checker/symbolic checker/recheck checker/monitor checker/tlc checker/cli checker/init
  checker/load checker/driver checker/drive checker/minimize checker/os checker/report checker/ci checker command/demo
  trace/cli trace/diff trace/io trace/options impl/main impl/rpc impl/etcd impl/server impl/torture)
# The files of the hot libraries that run only for a violation, for an option, or once per specification.
set(kelpie_cold_sources
  "checker/refine/explain/(ambiguous_value|argument_sets|branching|clause|differences|explain.*|impossible_path)"
  "checker/refine/explain/(open_arguments|repair_search|state_edits|trial_steps)"
  "checker/refine/(solver/.*|start|backtrack/name_uses|order/(order_check|footprint))"
  "checker/refine/coverage/(action_pairs|condition_counts|false_guards|sensitivity|vacuity)"
  "checker/eval/(analysis/.*|constraints|temporal_expander|reading_order|action/(group_planner|miss))"
  "checker/eval/modules/(json_text|lib_(clocks|diagrams|graphs|io|json|numbers|svg))")

# Compiles the cold files of a hot library as a unit of their own. The others are split into units of `size` files, which
# bounds the rebuild after an edit.
function(kelpie_split_cold_sources target size)
  get_target_property(hot ${target} SOURCES)
  set(cold ${hot})
  foreach(pattern IN LISTS kelpie_cold_sources)
    list(FILTER hot EXCLUDE REGEX "/${pattern}\\.cpp$")
  endforeach()
  list(REMOVE_ITEM cold ${hot})
  if(NOT cold OR NOT KELPIE_UNITY)
    return()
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

# The sanitized tests spend less time running cold code than the compiler needs to optimise it.
set(kelpie_cold_options $<$<CONFIG:Release>:-O1> $<$<BOOL:${KELPIE_FUZZ}>:-O0>)

function(kelpie_optimise target library)
  if(library IN_LIST kelpie_loading_libraries)
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
    return()
  elseif(library IN_LIST kelpie_cold_libraries)
    target_compile_options(${target} PRIVATE ${kelpie_cold_options})
    return()
  endif()
  # g++ limits inlining per translation unit, and a unity build reaches the default limit before the hot loops.
  if(library IN_LIST kelpie_hot_libraries OR library IN_LIST kelpie_reading_libraries)
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=120>)
  endif()
  if(library IN_LIST kelpie_hot_libraries)
    kelpie_split_cold_sources(${target} 24)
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
  list(TRANSFORM kelpie_cold_libraries REPLACE "/" "_" OUTPUT_VARIABLE cold)
  list(TRANSFORM cold PREPEND kelpie_)
  list(REMOVE_ITEM libraries ${cold} ${ARGN})
  if(libraries)
    list(TRANSFORM libraries REPLACE ".+" "$<TARGET_FILE:\\0>")
    target_link_options(${program} PRIVATE LINKER:--whole-archive ${libraries} LINKER:--no-whole-archive)
  endif()
endfunction()
