kelpie_room(checker/init
  SOURCES actions.cpp constants.cpp envelope.cpp first_mapping.cpp kinds.cpp log_sample.cpp module_text.cpp names.cpp
          pairing.cpp replay.cpp summary.cpp
  DEPENDS checker/load checker/refine trace/file)
