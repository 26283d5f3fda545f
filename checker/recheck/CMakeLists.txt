kelpie_room(checker/recheck
  SOURCES recheck.cpp
  DEPENDS checker/eval)
