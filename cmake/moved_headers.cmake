# Headers that a release installed one folder higher. The package keeps each of those paths, as a header that includes
# the present one.
set(kelpie_moved_headers
  trace/file/log/collected_log.h trace/file/log/edn.h trace/file/log/field_list.h trace/file/log/line_pairs.h
  trace/file/log/log_folder.h trace/file/log/log_text.h trace/file/log/loose_json.h trace/file/log/otlp.h
  trace/file/log/record.h trace/file/log/record_reader.h trace/file/log/table.h trace/file/log/text_line.h
  trace/file/log/time_direction.h trace/file/log/utf16.h trace/file/states/itf_events.h trace/file/states/itf_values.h
  trace/file/states/tlc_source.h trace/file/states/tla_text.h trace/file/states/json_document.h
  checker/observe/mapping/branch_plan.h checker/observe/mapping/branch_selector.h
  checker/observe/mapping/candidate_ranking.h checker/observe/mapping/formula_inspector.h
  checker/observe/mapping/line_variables.h checker/observe/mapping/log_init.h checker/observe/mapping/mapped_states.h
  checker/observe/mapping/mapping_declarations.h checker/observe/mapping/mapping_formula.h
  checker/observe/mapping/mapping_uses.h checker/observe/mapping/predicate_import.h
  checker/observe/mapping/word_rewriting.h checker/observe/types/type_graph.h
  checker/observe/types/type_inference.h checker/observe/types/signatures.h checker/observe/types/value_type.h
  checker/observe/types/conversion.h checker/observe/types/claim_conversion.h checker/observe/types/event_conversion.h
  checker/observe/types/value_text.h checker/observe/types/variants.h checker/driver/log/ambiguous_fields.h
  checker/driver/log/line_listing.h checker/driver/log/line_order.h checker/driver/log/line_use.h
  checker/driver/log/log_fields.h checker/driver/log/log_lines.h checker/driver/log/log_time.h
  checker/driver/log/mapped_lines.h checker/driver/log/operation_fields.h checker/driver/input/event_stream.h
  checker/driver/input/event_mapper.h checker/driver/input/trace_input.h checker/driver/input/read_warnings.h)

foreach(header IN LISTS kelpie_moved_headers)
  string(REGEX REPLACE "/[^/]+(/[^/]+)$" "\\1" released ${header})
  get_filename_component(folder ${released} DIRECTORY)
  set(component checker)
  if(header MATCHES "^trace/file/")
    set(component record)
  endif()
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/moved/${released} CONTENT "#pragma once\n#include \"${header}\"\n")
  install(FILES ${PROJECT_BINARY_DIR}/moved/${released} DESTINATION include/kelpie/${folder} COMPONENT ${component})
endforeach()
