kelpie_room(checker/liveness
  SOURCES bound_names.cpp formula.cpp tableau.cpp fair_cycle.cpp liveness.cpp progress.cpp agenda.cpp path_table.cpp
  DEPENDS checker/eval)
