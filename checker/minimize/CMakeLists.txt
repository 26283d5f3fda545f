kelpie_room(checker/minimize
  SOURCES counterparts.cpp kept_events.cpp minimize.cpp needed_events.cpp retelling.cpp smaller_trace.cpp
          log_pieces.cpp smaller_log.cpp
  DEPENDS checker/driver)
