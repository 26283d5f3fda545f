kelpie_room(checker/cli
  SOURCES check_arguments.cpp check_verb.cpp explore_verb.cpp init_verb.cpp parse_verb.cpp pcal_verb.cpp
          recheck_verb.cpp progress_display.cpp report_files.cpp tlc_options.cpp verb_support.cpp
          check_plan.cpp deadline.cpp ci_outputs.cpp default_jobs.cpp list_words.cpp older_reports.cpp report_verb.cpp
          diff_arguments.cpp diff_project.cpp diff_verb.cpp lines_verb.cpp drive_arguments.cpp drive_verb.cpp
  DEPENDS checker/ci checker/diff checker/tlc trace/cli trace/options)
target_link_libraries(kelpie_checker_cli PUBLIC kelpie_checker)
add_executable(kelpie-checker checker_main.cpp)
target_link_libraries(kelpie-checker PRIVATE kelpie_checker_cli kelpie_warnings)
kelpie_link_optimised_first(kelpie-checker)
