kelpie_room(checker/refine
  SOURCES checker.cpp ends.cpp checkpoint.cpp action_pairs.cpp false_guards.cpp start.cpp frontier.cpp
          coverage_tracker.cpp condition_counts.cpp replay.cpp state_edits.cpp impossible_path.cpp trial_steps.cpp
          hidden.cpp known_places.cpp way.cpp repairs.cpp repair_walk.cpp repair_search.cpp sensitivity.cpp judge.cpp
          antecedents.cpp clause.cpp differences.cpp explain.cpp explain_broken.cpp open_arguments.cpp
          unclaimed_action.cpp guards.cpp solve.cpp inversion.cpp unsettled.cpp writers.cpp said.cpp owed.cpp
          footprint.cpp footprint_visit.cpp largest_cut.cpp order_check.cpp order_early.cpp order_groups.cpp
          order_in_turn.cpp order_items.cpp order_search.cpp order_split.cpp part_search.cpp part_depth_first.cpp
  DEPENDS checker/observe checker/liveness checker/symbolic trace/order)
