kelpie_room(checker/refine
  SOURCES
    checker.cpp checkpoint.cpp ends.cpp frontier.cpp hidden.cpp inversion.cpp judge.cpp owed.cpp replay.cpp said.cpp
    start.cpp way.cpp
    coverage/action_pairs.cpp coverage/antecedents.cpp coverage/condition_counts.cpp coverage/coverage_tracker.cpp
    coverage/false_guards.cpp coverage/sensitivity.cpp
    explain/clause.cpp explain/differences.cpp explain/explain.cpp explain/explain_broken.cpp
    explain/impossible_path.cpp explain/open_arguments.cpp explain/repair_search.cpp explain/repair_walk.cpp
    explain/repairs.cpp explain/state_edits.cpp explain/trial_steps.cpp explain/unclaimed_action.cpp
    explain/writers.cpp
    order/footprint.cpp order/footprint_visit.cpp order/largest_cut.cpp order/order_check.cpp order/order_early.cpp
    order/order_groups.cpp order/order_in_turn.cpp order/order_items.cpp order/order_search.cpp order/order_split.cpp
    order/part_depth_first.cpp order/part_search.cpp
    solver/guards.cpp solver/known_places.cpp solver/solve.cpp solver/unsettled.cpp
  DEPENDS checker/observe checker/liveness checker/symbolic trace/order)
