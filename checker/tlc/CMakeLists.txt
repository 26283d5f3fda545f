kelpie_room(checker/tlc
  SOURCES command_line.cpp dot_graph.cpp load_report.cpp messages.cpp model_loading.cpp run_report.cpp settings.cpp state_text.cpp
          tlc_json.cpp tlc_verb.cpp trace_files.cpp
  DEPENDS trace/options
  LINKS ${KELPIE_FMT_LIBRARY})
target_include_directories(kelpie_checker_tlc SYSTEM PRIVATE ${KELPIE_FMT_INCLUDE_DIR})
target_link_libraries(kelpie_checker_tlc PUBLIC kelpie_checker)
