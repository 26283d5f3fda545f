kelpie_room(checker/symbolic
  SOURCES term.cpp solver.cpp sym_value.cpp sym_fork.cpp sym_expr.cpp sym_logic.cpp sym_arithmetic.cpp sym_compare.cpp
          sym_set.cpp sym_unknown.cpp sym_function.cpp sym_partial.cpp sym_sequence.cpp step_walker.cpp
          step_walker_act.cpp confirm.cpp guard_solver.cpp unknown_states.cpp unknown_behaviors.cpp induction.cpp
          concrete_loops.cpp linear_system.cpp linear_cases.cpp region.cpp region_stepper.cpp
  DEPENDS checker/eval LINKS ${CMAKE_DL_LIBS})
# Z3's door, loaded on the first question: what never asks does not pay for loading Z3.
add_library(kelpie_z3 MODULE z3_solver.cpp z3_evaluator.cpp)
set_target_properties(kelpie_z3 PROPERTIES PREFIX "" OUTPUT_NAME kelpie-z3 LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
target_include_directories(kelpie_z3 PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_z3 PRIVATE z3 Threads::Threads kelpie_warnings)
target_compile_definitions(kelpie_checker_symbolic PRIVATE KELPIE_Z3_MODULE="$<$<PLATFORM_ID:Darwin>:@rpath/>kelpie-z3.so")
add_dependencies(kelpie_checker_symbolic kelpie_z3)
