kelpie_room(checker/recheck
  SOURCES claimed_formula.cpp recheck.cpp
  DEPENDS checker/eval)
