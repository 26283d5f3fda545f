kelpie_room(checker/init
  SOURCES actions.cpp candidates.cpp change_lists.cpp check_call.cpp confirmation.cpp constants.cpp drafting.cpp
          envelope.cpp first_mapping.cpp ignored_lines.cpp
          kinds.cpp log_sample.cpp model_file.cpp module_text.cpp names.cpp pairing.cpp
          pairing_search.cpp readings.cpp repairs.cpp seeded_edits.cpp summary.cpp text_history.cpp trials.cpp
          variables.cpp
  DEPENDS checker/driver checker/load trace/file trace/io)
