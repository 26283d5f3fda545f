kelpie_room(checker/slice
  SOURCES sort.cpp stuttering.cpp id_walk.cpp proof.cpp this_entity.cpp
  DEPENDS checker/observe)
