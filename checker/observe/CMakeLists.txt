kelpie_room(checker/observe
  SOURCES pattern.cpp value_reader.cpp observation.cpp observer.cpp operation_join.cpp group_joiner.cpp event_value.cpp mapping.cpp
          mapping/mapping_uses.cpp mapping/mapping_formula.cpp mapping/mapped_states.cpp mapping/branch_selector.cpp mapping/branch_plan.cpp mapping/log_init.cpp
          mapping/candidate_ranking.cpp mapping/line_variables.cpp state_terms.cpp stuttering.cpp types/variants.cpp
          types/type_graph.cpp types/signatures.cpp types/type_inference.cpp types/conversion.cpp types/claim_conversion.cpp types/event_conversion.cpp
          mapping/word_rewriting.cpp types/value_text.cpp types/misfit.cpp mapping/predicate_import.cpp mapping/mapping_declarations.cpp
          audit/captured_keys.cpp audit/field_reads.cpp audit/unread_fields.cpp audit/field_copies.cpp audit/similar_lines.cpp audit/mapping_audit.cpp
          audit/line_alterer.cpp audit/other_line.cpp audit/other_value.cpp audit/comparison_counter.cpp exchange.cpp
          mapping/formula_causes.cpp mapping/formula_inspector.cpp types/captured_groups.cpp mapping/mapped_entities.cpp
          mapping/line_choices.cpp mapping/entity_tick.cpp mapping/clock_actions.cpp
          audit/declared_lines.cpp audit/line_kind.cpp audit/line_pattern.cpp audit/line_words.cpp audit/rule_labels.cpp
          audit/unknown_kinds.cpp audit/unknown_line_audit.cpp
  DEPENDS checker/eval trace/value)
