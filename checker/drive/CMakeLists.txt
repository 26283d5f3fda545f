kelpie_room(checker/drive
  SOURCES action_inputs.cpp action_rewriter.cpp aim_planner.cpp chooser.cpp cover_planner.cpp fingerprints.cpp
          input_graph.cpp input_lister.cpp
          adapter.cpp driven_spec.cpp export.cpp output.cpp protocol.cpp replayer.cpp run_files.cpp runner.cpp session.cpp
          shrinker.cpp totals.cpp
  DEPENDS checker/driver)
