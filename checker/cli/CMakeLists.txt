kelpie_room(checker/cli
  SOURCES at_event.cpp check_verb.cpp eval_options.cpp explore_verb.cpp explored_pairs.cpp guard_options.cpp
          inductive.cpp order_file.cpp parse_verb.cpp recheck_verb.cpp report_files.cpp search_options.cpp
          tlc_options.cpp trace_list.cpp
  DEPENDS checker/minimize checker/driver)
add_executable(kelpie-checker checker_main.cpp)
target_link_libraries(kelpie-checker PRIVATE kelpie_checker_cli kelpie_warnings)
