kelpie_room(checker/init
  SOURCES actions.cpp candidates.cpp change_lists.cpp check_call.cpp confirmation.cpp constants.cpp draft.cpp
          draft_search.cpp drafting.cpp element_sets.cpp envelope.cpp failure.cpp first_mapping.cpp ignored_lines.cpp
          kinds.cpp log_sample.cpp logged_constants.cpp model_file.cpp module_text.cpp names.cpp pairing.cpp
          readings.cpp repairs.cpp review.cpp rule_choices.cpp seeded_edits.cpp sentences.cpp summary.cpp
          text_history.cpp trials.cpp types.cpp value_repairs.cpp variables.cpp
  DEPENDS checker/driver checker/load trace/file trace/io)
