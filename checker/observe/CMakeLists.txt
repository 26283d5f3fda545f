kelpie_room(checker/observe
  SOURCES pattern.cpp value_reader.cpp observation.cpp observer.cpp group_joiner.cpp event_value.cpp mapping.cpp
          mapping_uses.cpp mapping_formula.cpp mapped_states.cpp branch_selector.cpp branch_plan.cpp log_init.cpp
          candidate_ranking.cpp line_variables.cpp state_terms.cpp variants.cpp
          type_graph.cpp signatures.cpp type_inference.cpp conversion.cpp claim_conversion.cpp event_conversion.cpp
          word_rewriting.cpp value_text.cpp predicate_import.cpp mapping_declarations.cpp
          audit/field_reads.cpp audit/unread_fields.cpp audit/similar_lines.cpp audit/mapping_audit.cpp
          audit/line_alterer.cpp exchange.cpp formula_inspector.cpp
  DEPENDS checker/eval trace/value)
