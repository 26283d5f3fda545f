kelpie_room(checker/refine
  SOURCES
    branch_search.cpp repeat_options.cpp checker.cpp event_stepper.cpp frontier.cpp frontier_search.cpp hidden_steps.cpp inversion.cpp
    event_number.cpp liveness_monitor.cpp open_obligations.cpp run_end.cpp
    property_checker.cpp rejected_input.cpp replay.cpp start.cpp stepper.cpp
    verdict.cpp furthest_line.cpp
    verdict_builder.cpp way.cpp
    abstract/abstract_refuter.cpp abstract/abstract_stepper.cpp abstract/abstract_value.cpp abstract/term_interpreter.cpp
    backtrack/adaptive_search.cpp backtrack/name_classes.cpp backtrack/name_uses.cpp
    backtrack/path_search.cpp backtrack/symmetry.cpp
    coverage/action_pairs.cpp coverage/antecedents.cpp coverage/condition_counts.cpp coverage/coverage_tracker.cpp
    coverage/alteration.cpp coverage/false_guards.cpp coverage/sensitivity.cpp coverage/termination.cpp
    coverage/formula_conditions.cpp coverage/truth_bounds.cpp coverage/unlogged_invariants.cpp coverage/vacuity.cpp
    directed/directed_search.cpp directed/distance.cpp directed/gap_search.cpp directed/preconditions.cpp
    directed/state_change.cpp directed/step_ages.cpp directed/subgoals.cpp directed/gap_refill.cpp directed/gap_reviser.cpp
    explain/branch_choice.cpp explain/field_changes.cpp explain/nearness.cpp explain/unapplied_claim.cpp
    explain/branching.cpp explain/clause.cpp explain/differences.cpp explain/explain_broken.cpp
    explain/explainer.cpp explain/history.cpp
    explain/impossible_path.cpp explain/ambiguous_value.cpp explain/open_arguments.cpp explain/repair_search.cpp
    explain/state_edits.cpp
    explain/taken_effect.cpp explain/trial_steps.cpp explain/writers.cpp
    explain/behavior.cpp explain/blame.cpp explain/blame_window.cpp explain/moves.cpp explain/part_values.cpp
    explain/questions.cpp explain/shown_formulas.cpp explain/collection_blame.cpp explain/formula_probe.cpp
    explain/offenders.cpp explain/last_held.cpp explain/abridged_text.cpp
    explain/waiting.cpp explain/claimed_steps.cpp explain/blocked_actions.cpp explain/forced_steps.cpp
    footprint/access.cpp footprint/access_collector.cpp footprint/hidden_parts.cpp footprint/relaxed_step.cpp
    footprint/fixed_domain.cpp footprint/term_evaluator.cpp footprint/value_flow.cpp
    order/refute/access_index.cpp order/all_orders.cpp order/refute/factored_frontier.cpp order/footprint.cpp
    order/item_reader.cpp
    order/order_check.cpp order/order_items.cpp order/order_search.cpp order/order_split.cpp order/order_walk.cpp
    order/part_search.cpp order/refute/refuter.cpp order/walk_audit.cpp order/part/config_graph.cpp
    order/refute/focus_search.cpp
    order/part/guessed_descent.cpp order/part/known_failures.cpp order/outlook/look_ahead.cpp order/part/order_guess.cpp
    order/part/part_order.cpp
    order/refute/merged_refuter.cpp order/outlook/path_outlook.cpp order/refute/pending_stepper.cpp order/part/twins.cpp
    order/window_search.cpp
    order/round/finders.cpp order/round/inquiry.cpp order/round/live_orders.cpp order/round/refutations.cpp
    order/liveness/last_states.cpp order/liveness/liveness_search.cpp order/liveness/obligation_slot.cpp
    recovery/guess_checker.cpp recovery/guess_limit.cpp recovery/split_formulas.cpp
    recovery/recovering_search.cpp recovery/recovery.cpp recovery/relaxed_claim.cpp recovery/tied_events.cpp
    solver/guards.cpp solver/symbolic_frontier.cpp
    order/spares/reachable_states.cpp order/spares/spare_sweep.cpp order/outlook/queue_outlook.cpp
  DEPENDS checker/observe checker/liveness checker/symbolic trace/order)
