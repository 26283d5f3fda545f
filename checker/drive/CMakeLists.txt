kelpie_room(checker/drive
  SOURCES action_form.cpp action_inputs.cpp action_rewriter.cpp aim_planner.cpp chooser.cpp cover_planner.cpp drawn_set.cpp
          fingerprints.cpp initial_states.cpp input_effects.cpp input_graph.cpp input_lister.cpp round_builder.cpp
          round_chooser.cpp
          adapter.cpp driven_spec.cpp export.cpp history.cpp output.cpp protocol.cpp replayer.cpp reproducer.cpp
          run_checker.cpp run_files.cpp runner.cpp saved_runs.cpp script.cpp session.cpp shrinker.cpp simpler_values.cpp
          tally.cpp totals.cpp
  DEPENDS checker/driver)
