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

# A release build compiles all code with -O1, except the hot files that the patterns below list.
add_compile_options($<$<AND:$<CONFIG:Release>,$<NOT:$<BOOL:$<TARGET_PROPERTY:KELPIE_IS_HOT>>>>:-O1>)

# -O3: what runs for every state.
set(kelpie_hot_state_sources
  "checker/(value|explore)/.*" "trace/(value|record)/.*"
  "checker/eval/(evaluator|interpreter|truth_counts|(cache|closure|expr|incremental)/.*)"
  "checker/eval/action/(assignments|claimed_action|path_reads|reads|successor_generator)"
  "checker/eval/modules/(folds|library|std_.*|text_pattern|tlc_runtime)"
  "checker/eval/modules/lib_(functions|kelpie|orders|relations|sequences|sets|subsequences)"
  "checker/refine/([^/]*|(backtrack|directed|footprint|order)/.*|coverage/(antecedents|coverage_tracker)|explain/(blame_window|history|writers))")
# -O2, with the inlining of the above: what reads, orders or maps every event.
set(kelpie_hot_event_sources
  "trace/(file|order)/.*"
  "checker/entities/(entity_(checker|line|table)|lifecycle|line_router|parked_groups|storage/state_codec|time/(tick_action|timekeeper)|worker)"
  "checker/symbolic/(confirm|guard_solver|step_walker.*|sym_.*|term)"
  "checker/observe/([^/]*|(mapping|types)/.*|audit/(mapping_audit|similar_lines|unread_fields))")
# -O2: the search for cycles, and what runs for every step of the reference system.
set(kelpie_hot_step_sources
  "checker/liveness/.*" "impl/(actors|cluster|env|machines|node|rocks|sim|store|wal|wire)/.*")
# Files in the folders above that run once per specification, or only for a violation.
set(kelpie_cold_sources
  "checker/eval/cache/(expression_shape|input_finder|loop_reads)" "checker/explore/tlc/log_cursor"
  "checker/refine/(furthest_line|start|backtrack/name_uses|directed/(directed_search|gap_refill|gap_reviser|preconditions)|footprint/(fixed_domain|hidden_parts|relaxed_step|value_flow))"
  "checker/refine/order/(.*/)?(all_orders|focus_search|last_states|liveness_search|merged_refuter|order_check|pending_stepper)"
  "checker/observe/(.*/)?(candidate_ranking|formula_inspector|predicate_import|word_rewriting)"
  "checker/observe/(.*/)?(signatures|type_graph|type_inference)"
  "checker/observe/(.*/)?(branch_plan|(mapping_)?(declarations|formula))")

# g++ limits inlining per translation unit, and a unity build reaches the default limit before the hot loops.
set(kelpie_hot_inlining $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=120>)

# The sanitized tests spend less time running cold code than the compiler needs to optimise it. They run the parser
# and the compiler of specifications too often for that.
set(kelpie_cold_options $<$<CONFIG:Release>:-O1> $<$<BOOL:${KELPIE_FUZZ}>:-O0>)
set(kelpie_loading_libraries tla/source tla/ast tla/grammar tla/syntax tla/resolve checker/base checker/program)

# Sets `result` to the sources of `target` that match one of the patterns and none of kelpie_cold_sources.
function(kelpie_hot_sources_of target result)
  get_target_property(sources ${target} SOURCES)
  set(hot)
  foreach(source IN LISTS sources)
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" path "${source}")
    foreach(pattern IN LISTS ARGN)
      if(path MATCHES "^${pattern}\\.cpp$")
        list(APPEND hot ${source})
        break()
      endif()
    endforeach()
  endforeach()
  foreach(pattern IN LISTS kelpie_cold_sources)
    list(FILTER hot EXCLUDE REGEX "/${pattern}\\.cpp$")
  endforeach()
  set(${result} ${hot} PARENT_SCOPE)
endfunction()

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

# The hot files of one library must all be in the same list.
function(kelpie_optimise target library)
  foreach(kind state event step)
    kelpie_hot_sources_of(${target} hot ${kelpie_hot_${kind}_sources})
    if(NOT hot)
      continue()
    endif()
    set_property(TARGET ${target} PROPERTY KELPIE_IS_HOT ON)
    if(NOT kind STREQUAL "step")
      target_compile_options(${target} PRIVATE ${kelpie_hot_inlining})
    endif()
    if(NOT kind STREQUAL "state")
      target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O2>)
    endif()
    kelpie_split_cold_sources(${target} "${hot}" 24)
    return()
  endforeach()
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
