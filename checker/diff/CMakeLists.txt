kelpie_room(checker/diff
  SOURCES causality.cpp clock_names.cpp number_text.cpp open_operations.cpp rejection.cpp revisions.cpp run_input.cpp
          spec_names.cpp step.cpp step_fields.cpp step_reader.cpp step_runner.cpp text_file.cpp
          pair/divergence.cpp pair/id_rules.cpp pair/matcher.cpp pair/renaming.cpp pair/run_comparison.cpp
          pair/run_side.cpp pair/state_table.cpp pair/step_window.cpp
          sets/baseline.cpp sets/guard_measures.cpp sets/machine_shift.cpp sets/max_statistic.cpp sets/profile.cpp
          sets/run_set.cpp sets/sequence_measures.cpp sets/set_comparison.cpp sets/value_measures.cpp
          sets/acceptance.cpp sets/finding_text.cpp sets/interleaving.cpp sets/ranking.cpp sets/older_kinds.cpp
          log_line.cpp run_digest.cpp sets/checked_order.cpp sets/line_changes.cpp sets/line_measures.cpp
          sets/dilution.cpp sets/scatter.cpp sets/set_doubts.cpp sets/containment.cpp sets/grouping.cpp
          sets/ignored_text.cpp
          output/frame.cpp output/revisions_output.cpp output/runs_output.cpp output/sets_output.cpp
  DEPENDS checker/driver trace/diff)
