kelpie_room(checker/eval
  SOURCES symbol.cpp block_pool.cpp value.cpp frozen_values.cpp value_tree.cpp value_set.cpp value_changed_set.cpp
          value_order.cpp reading_order.cpp sequence_elements.cpp filtered_sets.cpp set_operations.cpp
          function_changes.cpp value_text.cpp name_index.cpp machine.cpp eval_node.cpp eval_call.cpp error_frames.cpp
          eval_state.cpp eval_logic.cpp eval_set.cpp eval_visit.cpp eval_member.cpp eval_function.cpp eval_rule.cpp
          eval_module.cpp eval_tlc.cpp eval_running.cpp eval_extension.cpp eval_bag.cpp eval_random.cpp act.cpp
          act_function.cpp reads.cpp step_groups.cpp predicate_groups.cpp code_footprint.cpp act_assign.cpp
          straight_parts.cpp act_compose.cpp flat_formula.cpp flat_type.cpp increment.cpp code_places.cpp
          change_finder.cpp derived_since.cpp step_clues.cpp given_step.cpp mirrored.cpp step_changes.cpp
          comparisons.cpp frame_conditions.cpp holds_since.cpp contains_since.cpp margins.cpp search.cpp
          truth_counts.cpp miss.cpp temporal.cpp library.cpp lib_sets.cpp lib_functions.cpp lib_sequences.cpp
          lib_subsequences.cpp lib_numbers.cpp lib_relations.cpp lib_orders.cpp lib_graphs.cpp lib_clocks.cpp
          lib_io.cpp json_text.cpp lib_json.cpp lib_diagrams.cpp lib_svg.cpp
          claimed_action.cpp act_claim.cpp
  DEPENDS checker/program)
