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
  checker/driver/input/event_mapper.h checker/driver/input/trace_input.h checker/driver/input/read_warnings.h
  checker/drive/inputs/action_form.h checker/drive/inputs/action_inputs.h checker/drive/inputs/action_rewriter.h
  checker/drive/inputs/drawn_set.h checker/drive/inputs/initial_states.h checker/drive/inputs/input.h
  checker/drive/inputs/input_effects.h checker/drive/inputs/input_lister.h checker/drive/strategy/aim_planner.h
  checker/drive/strategy/chooser.h checker/drive/strategy/cover_planner.h checker/drive/strategy/fingerprints.h
  checker/drive/strategy/input_graph.h checker/drive/strategy/random.h checker/drive/strategy/round_builder.h
  checker/drive/strategy/round_chooser.h checker/drive/run/adapter.h checker/drive/run/history.h
  checker/drive/run/input_source.h checker/drive/run/protocol.h checker/drive/run/run_checker.h
  checker/drive/run/runner.h checker/drive/run/tally.h checker/drive/run/totals.h checker/drive/replay/replayer.h
  checker/drive/replay/reproducer.h checker/drive/replay/run_files.h checker/drive/replay/saved_runs.h
  checker/drive/replay/script.h checker/drive/replay/shrinker.h checker/drive/replay/simpler_values.h
  checker/init/spec/actions.h checker/init/spec/model_file.h checker/init/spec/types.h checker/init/spec/variables.h
  checker/init/log/change_lists.h checker/init/log/envelope.h checker/init/log/kinds.h checker/init/log/log_sample.h
  checker/init/log/sentences.h checker/init/log/text_history.h checker/init/proposal/candidates.h
  checker/init/proposal/constants.h checker/init/proposal/costs.h checker/init/proposal/element_sets.h
  checker/init/proposal/logged_constants.h checker/init/proposal/names.h checker/init/proposal/pairing.h
  checker/init/proposal/readings.h checker/init/proposal/rule_choices.h checker/init/trial/check_call.h
  checker/init/trial/draft.h checker/init/trial/module_text.h checker/init/trial/trials.h
  checker/init/search/confirmation.h checker/init/search/draft_search.h checker/init/search/drafting.h
  checker/init/search/failure.h checker/init/search/repairs.h checker/init/search/review.h
  checker/init/search/value_repairs.h checker/init/result/ignored_lines.h checker/init/result/seeded_edits.h
  checker/init/result/summary.h)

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
