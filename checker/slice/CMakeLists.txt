kelpie_room(checker/slice
  SOURCES shape.cpp term.cpp sort.cpp proof_state.cpp part_rules.cpp formula_rules.cpp binder_rules.cpp projector.cpp
          stuttering.cpp unread_variables.cpp id_walk.cpp proof.cpp this_entity.cpp clock.cpp
  DEPENDS checker/observe)
