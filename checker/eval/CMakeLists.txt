kelpie_room(checker/eval
  SOURCES
    machine.cpp reading_order.cpp temporal.cpp truth_counts.cpp
    action/act.cpp action/act_assign.cpp action/act_claim.cpp action/act_compose.cpp action/act_function.cpp
    action/claimed_action.cpp action/miss.cpp action/predicate_groups.cpp action/reads.cpp action/search.cpp
    action/step_groups.cpp
    analysis/code_footprint.cpp analysis/code_places.cpp analysis/comparisons.cpp analysis/frame_conditions.cpp
    analysis/increment.cpp analysis/mirrored.cpp analysis/straight_parts.cpp
    cache/filtered_sets.cpp cache/sequence_elements.cpp
    expr/error_frames.cpp expr/eval_bag.cpp expr/eval_call.cpp expr/eval_extension.cpp expr/eval_function.cpp
    expr/eval_logic.cpp expr/eval_member.cpp expr/eval_module.cpp expr/eval_node.cpp expr/eval_random.cpp
    expr/eval_rule.cpp expr/eval_running.cpp expr/eval_set.cpp expr/eval_state.cpp expr/eval_tlc.cpp
    expr/eval_visit.cpp expr/flat_formula.cpp expr/flat_type.cpp expr/set_operations.cpp
    incremental/change_finder.cpp incremental/contains_since.cpp incremental/derived_since.cpp
    incremental/given_step.cpp incremental/holds_since.cpp incremental/margins.cpp incremental/step_changes.cpp
    incremental/step_clues.cpp
    modules/json_text.cpp modules/lib_clocks.cpp modules/lib_diagrams.cpp modules/lib_functions.cpp
    modules/lib_graphs.cpp modules/lib_io.cpp modules/lib_json.cpp modules/lib_numbers.cpp modules/lib_orders.cpp
    modules/lib_relations.cpp modules/lib_sequences.cpp modules/lib_sets.cpp modules/lib_subsequences.cpp
    modules/lib_svg.cpp modules/library.cpp
  DEPENDS checker/value checker/program)
