find_path(RE2_INCLUDE_DIR re2/re2.h REQUIRED)
find_library(RE2_LIBRARY re2 REQUIRED)
kelpie_room(checker/eval
  SOURCES
    constraints.cpp evaluator.cpp work_meter.cpp interpreter.cpp reading_order.cpp temporal_expander.cpp truth_counts.cpp
    closure/closure.cpp closure/general.cpp closure/specialized.cpp
    expr/arithmetic.cpp expr/enumeration.cpp expr/functions.cpp expr/membership.cpp expr/quantifiers.cpp expr/rules.cpp
    expr/large_choices.cpp expr/large_collections.cpp expr/large_functions.cpp expr/loop_elements.cpp
    expr/decided_loop.cpp expr/differing_keys.cpp expr/set_operations.cpp expr/sets.cpp
    cache/expression_cache.cpp cache/expression_shape.cpp cache/loop_cache.cpp cache/operator_cache.cpp
    cache/affected_elements.cpp cache/element_index.cpp cache/input_finder.cpp cache/interval_cache.cpp
    cache/loop_reads.cpp cache/loop_selection.cpp cache/loop_table.cpp cache/result_table.cpp cache/witness_table.cpp
    action/assignments.cpp action/claimed_action.cpp action/group_planner.cpp action/miss.cpp action/path_reads.cpp action/reads.cpp
    action/conjunct_explainer.cpp action/part_collector.cpp action/successor_generator.cpp
    analysis/code_footprint.cpp analysis/code_places.cpp analysis/comparisons.cpp analysis/frame_conditions.cpp
    analysis/captured_slots.cpp analysis/increment.cpp analysis/loop_guards.cpp analysis/mirrored.cpp analysis/straight_parts.cpp
    incremental/change_finder.cpp incremental/derived_since.cpp incremental/given_step.cpp
    incremental/incremental_checker.cpp incremental/margins.cpp incremental/step_clues.cpp
    modules/json_text.cpp modules/lib_clocks.cpp modules/lib_diagrams.cpp modules/lib_functions.cpp
    modules/lib_graphs.cpp modules/lib_io.cpp modules/lib_json.cpp modules/lib_numbers.cpp modules/lib_orders.cpp
    modules/lib_relations.cpp modules/lib_sequences.cpp modules/lib_sets.cpp modules/lib_subsequences.cpp
    modules/lib_svg.cpp modules/library.cpp modules/std_bags.cpp modules/std_random.cpp modules/std_sequences.cpp
    modules/std_tlc.cpp modules/tlc_runtime.cpp modules/lib_kelpie.cpp modules/text_pattern.cpp
    analysis/element_tests.cpp atom_reads.cpp formula_costs.cpp modules/folds.cpp
    action/branch_facts.cpp action/branch_ranking.cpp action/formula_instance.cpp
  DEPENDS checker/base checker/value checker/program
  LINKS ${RE2_LIBRARY})
