# The two files that include nlohmann come first, so that a unity build compiles it once.
kelpie_room(checker/driver
  SOURCES checkpoint_file.cpp witness/witness_reader.cpp at_event.cpp pass/canonical_pass.cpp checkpoints.cpp
          input/event_mapper.cpp mapping_digest.cpp
          input/event_stream.cpp events_around.cpp following.cpp live_check.cpp pass/order_evidence.cpp order_pass.cpp
          input/read_warnings.cpp settings.cpp spec_side.cpp trace_check.cpp input/trace_input.cpp witness/witness_groups.cpp
          witness/witness_trace.cpp log/log_fields.cpp log/log_lines.cpp log/log_time.cpp log/operation_fields.cpp
          repeat/constant_repair.cpp repeat/step_trial.cpp repeat/repeated_check.cpp log/ambiguous_fields.cpp log/line_listing.cpp
          log/line_steps.cpp log/other_readings.cpp log/line_use.cpp log/unknown_lines.cpp
          log/line_doubts.cpp log/mixed_fields.cpp log/unlogged_actions.cpp
          log/mapped_lines.cpp witness/witness_mapping.cpp refusal.cpp pass/sensitivity_orders.cpp
          constants/header_overrides.cpp
          constants/misspelt_names.cpp pass/audits.cpp pass/pass_basis.cpp
          pass/parallel_specs.cpp pass/pass_feeder.cpp keep_going.cpp
          driven/driven_run.cpp driven/fair_steps.cpp driven/possible_states.cpp
          page/event_table.cpp page/operation_text.cpp page/pack_run.cpp page/result_fields.cpp page/step_table.cpp
          input/search_history.cpp input/mapped_tape.cpp input/pipe_copy.cpp input/return_audit.cpp constants/instance_assumptions.cpp
          repeat/exact_writers.cpp
          reading/alternatives.cpp reading/clock_guesses.cpp reading/engine.cpp reading/log_survey.cpp
          reading/logged_sets.cpp reading/mapping_guesses.cpp reading/order_guesses.cpp reading/second_check.cpp
          expression.cpp stuck/broken_formula.cpp stuck/disabled_actions.cpp stuck/value_changes.cpp
          reading/settle.cpp reading/ignored_stamps.cpp reading/stamp_guesses.cpp reading/capped_guesses.cpp
          reading/log_gaps.cpp reading/declarations.cpp reading/first_lines.cpp
          log/time_format.cpp reading/finished_log.cpp model/formula_doubts.cpp model/missing_keys.cpp
          model/omitted_steps.cpp model/misspelt_strings.cpp
          files/accounted_files.cpp log/trace_structure.cpp
          files/late_start.cpp files/settled_paths.cpp files/unfinished_line.cpp files/unread_files.cpp
  DEPENDS checker/load checker/os checker/report checker/stored checker/recheck trace/order trace/io)
# Howard Hinnant's date: one header, which no installed header includes.
find_path(DATE_INCLUDE_DIR date/date.h REQUIRED)
target_include_directories(kelpie_checker_driver SYSTEM PRIVATE ${DATE_INCLUDE_DIR})

# What explains an exploration is compiled into kelpie_checker, so that the demo builds without checker/explore.
set(sources stuck/exploration_report.cpp stuck/found_path.cpp stuck/log_position.cpp stuck/step_survey.cpp
  stuck/stuck_log.cpp stuck/file_lines.cpp model/exploration_audit.cpp model/vacuous_formulas.cpp
  model/state_scan.cpp model/unlisted_formulas.cpp)
list(TRANSFORM sources PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
set(kelpie_exploration_report_sources ${sources} PARENT_SCOPE)
