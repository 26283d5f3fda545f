kelpie_room(checker/observe
  SOURCES pattern.cpp value_reader.cpp observation.cpp observer.cpp group_joiner.cpp event_value.cpp mapping.cpp
          mapping_rules.cpp state_terms.cpp variants.cpp
  DEPENDS checker/eval trace/value)
