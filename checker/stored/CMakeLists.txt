kelpie_room(checker/stored
  SOURCES checkpoint.cpp former_titles.cpp ignored_kinds.cpp mapping_text.cpp saved_result.cpp
  DEPENDS checker/report)
