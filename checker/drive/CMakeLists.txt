kelpie_room(checker/drive
  SOURCES driven_spec.cpp export.cpp output.cpp session.cpp
          inputs/action_form.cpp inputs/action_inputs.cpp inputs/action_rewriter.cpp inputs/drawn_set.cpp
          inputs/initial_states.cpp inputs/input_effects.cpp inputs/input_lister.cpp
          strategy/aim_planner.cpp strategy/chooser.cpp strategy/cover_planner.cpp strategy/fingerprints.cpp
          strategy/input_graph.cpp strategy/round_builder.cpp strategy/round_chooser.cpp
          run/adapter.cpp run/history.cpp run/protocol.cpp run/run_checker.cpp run/runner.cpp run/tally.cpp
          run/totals.cpp
          replay/replayer.cpp replay/reproducer.cpp replay/run_files.cpp replay/saved_runs.cpp replay/script.cpp
          replay/shrinker.cpp replay/simpler_values.cpp
  DEPENDS checker/driver)
