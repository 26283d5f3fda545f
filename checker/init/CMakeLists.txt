kelpie_room(checker/init
  SOURCES spec/actions.cpp spec/model_file.cpp spec/types.cpp spec/variables.cpp
          log/change_lists.cpp log/envelope.cpp log/kinds.cpp log/log_sample.cpp log/sentences.cpp log/text_history.cpp
          proposal/candidates.cpp proposal/constants.cpp proposal/element_sets.cpp proposal/logged_constants.cpp
          proposal/names.cpp proposal/pairing.cpp proposal/readings.cpp proposal/rule_choices.cpp
          trial/check_call.cpp trial/draft.cpp trial/module_text.cpp trial/trials.cpp
          search/confirmation.cpp search/draft_search.cpp search/drafting.cpp search/failure.cpp search/repairs.cpp
          search/file_arguments.cpp search/review.cpp search/value_repairs.cpp
          result/ignored_lines.cpp result/mixed_constants.cpp result/outline.cpp
          result/seeded_edits.cpp result/summary.cpp
          first_mapping.cpp
  DEPENDS checker/driver checker/load trace/file trace/io)
