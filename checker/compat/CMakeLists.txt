kelpie_room(checker/compat
  SOURCES drives_json.cpp stale_translation.cpp words.cpp
  DEPENDS checker/drive)
