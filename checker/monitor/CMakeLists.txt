kelpie_room(checker/monitor
  SOURCES checkpoint_files.cpp clock_monitor.cpp
  DEPENDS checker/explore checker/os)
