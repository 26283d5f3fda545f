# Rooms of checker/, bottom up; docs/ROOMS.md has the table.
kelpie_room(checker/program
  SOURCES program.cpp spec_for_model.cpp claim_paths.cpp predicate_parts.cpp expr_facts.cpp homes.cpp compiler.cpp counted.cpp compile_expr.cpp compile_names.cpp
          compile_builtin.cpp code_dump.cpp program_dump.cpp
  DEPENDS tla/resolve)
kelpie_room(checker/eval
  SOURCES symbol.cpp block_pool.cpp value.cpp frozen_values.cpp value_tree.cpp value_set.cpp value_changed_set.cpp value_order.cpp reading_order.cpp sequence_elements.cpp filtered_sets.cpp set_operations.cpp function_changes.cpp value_text.cpp name_index.cpp machine.cpp eval_node.cpp eval_call.cpp error_frames.cpp eval_state.cpp eval_logic.cpp eval_set.cpp eval_visit.cpp
          eval_member.cpp eval_function.cpp eval_rule.cpp eval_module.cpp eval_tlc.cpp eval_running.cpp eval_extension.cpp eval_bag.cpp eval_random.cpp act.cpp act_function.cpp reads.cpp step_groups.cpp predicate_groups.cpp code_footprint.cpp act_assign.cpp straight_parts.cpp act_compose.cpp flat_formula.cpp flat_type.cpp increment.cpp code_places.cpp change_finder.cpp derived_since.cpp step_clues.cpp given_step.cpp mirrored.cpp step_changes.cpp comparisons.cpp frame_conditions.cpp holds_since.cpp contains_since.cpp margins.cpp search.cpp truth_counts.cpp miss.cpp temporal.cpp
          library.cpp lib_sets.cpp lib_functions.cpp lib_sequences.cpp lib_subsequences.cpp lib_numbers.cpp lib_relations.cpp lib_orders.cpp
          lib_graphs.cpp lib_clocks.cpp lib_io.cpp json_text.cpp lib_json.cpp lib_diagrams.cpp lib_svg.cpp
  DEPENDS checker/program)
kelpie_room(checker/symbolic
  SOURCES term.cpp solver.cpp sym_value.cpp sym_fork.cpp sym_expr.cpp sym_logic.cpp sym_arithmetic.cpp sym_compare.cpp sym_set.cpp
          sym_unknown.cpp sym_function.cpp sym_partial.cpp sym_sequence.cpp step_walker.cpp step_walker_act.cpp confirm.cpp guard_solver.cpp
          unknown_states.cpp unknown_behaviors.cpp induction.cpp
  DEPENDS checker/eval LINKS ${CMAKE_DL_LIBS})
# Z3's door, loaded on the first question: what never asks does not pay for loading Z3.
add_library(kelpie_z3 MODULE symbolic/z3_solver.cpp)
set_target_properties(kelpie_z3 PROPERTIES PREFIX "" OUTPUT_NAME kelpie-z3 LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
target_include_directories(kelpie_z3 PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_z3 PRIVATE z3 kelpie_warnings)
target_compile_definitions(kelpie_checker_symbolic PRIVATE KELPIE_Z3_MODULE="kelpie-z3.so")
add_dependencies(kelpie_checker_symbolic kelpie_z3)
kelpie_room(checker/liveness SOURCES bound_names.cpp formula.cpp tableau.cpp fair_cycle.cpp liveness.cpp progress.cpp DEPENDS checker/eval)
kelpie_room(checker/explore SOURCES explorer.cpp outcome.cpp found_behaviors.cpp liveness_judge.cpp expander.cpp expander_groups.cpp changed_value.cpp step_answers.cpp step_cache.cpp step_plans.cpp place_numbers.cpp place_tree.cpp workers.cpp action_of_step.cpp graph_maker.cpp simulator.cpp walked_graph.cpp predicate_judge.cpp predicate_memo.cpp predicate_trees.cpp member_memo.cpp state_key.cpp state_store.cpp value_table.cpp memory_watch.cpp alias.cpp assumptions.cpp large_memory.cpp spec_record.cpp postcondition.cpp possible.cpp constraints.cpp trace_spec.cpp left_out_steps.cpp DEPENDS checker/liveness)
kelpie_room(checker/observe SOURCES pattern.cpp value_reader.cpp observation.cpp observer.cpp group_joiner.cpp event_value.cpp mapping.cpp mapping_rules.cpp state_terms.cpp DEPENDS checker/eval trace/value)
kelpie_room(checker/refine SOURCES checker.cpp ends.cpp checkpoint.cpp action_pairs.cpp false_guards.cpp taken.cpp start.cpp frontier.cpp hidden.cpp known_places.cpp way.cpp repairs.cpp repair_walk.cpp repair_search.cpp sensitivity.cpp judge.cpp antecedents.cpp clause.cpp differences.cpp explain.cpp explain_broken.cpp open_arguments.cpp unclaimed_action.cpp guards.cpp solve.cpp inversion.cpp unsettled.cpp writers.cpp said.cpp owed.cpp
  footprint.cpp footprint_visit.cpp largest_cut.cpp order_check.cpp order_early.cpp order_groups.cpp order_in_turn.cpp order_items.cpp order_search.cpp order_split.cpp part_search.cpp part_depth_first.cpp
  DEPENDS checker/observe checker/liveness checker/symbolic trace/order)
kelpie_room(checker/recheck SOURCES claimed_formula.cpp recheck.cpp DEPENDS checker/eval)
kelpie_room(checker/report SOURCES json.cpp explore_json.cpp json_search.cpp text.cpp explore_text.cpp coverage.cpp merged_coverage.cpp graph.cpp phrases.cpp xml.cpp junit.cpp order.cpp story.cpp witness.cpp html.cpp html_style.cpp html_reason.cpp html_states.cpp html_story.cpp DEPENDS checker/explore checker/refine trace/file)
kelpie_room(checker/cli SOURCES spec_loading.cpp trace_list.cpp spec_choice.cpp spec_side.cpp interrupt.cpp checkpoint_file.cpp checkpoints.cpp itf_value.cpp following.cpp mapping_loading.cpp whole_file.cpp trace_check.cpp order_pass.cpp events_around.cpp explored_pairs.cpp report_files.cpp witness_trace.cpp witness_groups.cpp recheck_verb.cpp at_event.cpp kept_events.cpp needed_events.cpp counterparts.cpp retelling.cpp refusal.cpp result_folder.cpp smaller_trace.cpp minimize.cpp check_verb.cpp search_options.cpp guard_options.cpp eval_options.cpp outside.cpp process.cpp worker_pool.cpp tlc_options.cpp inductive.cpp explore_verb.cpp parse_verb.cpp
  DEPENDS checker/report checker/recheck trace/order)
add_executable(kelpie-checker cli/checker_main.cpp)
target_link_libraries(kelpie-checker PRIVATE kelpie_checker_cli kelpie_warnings)
