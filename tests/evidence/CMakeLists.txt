# These tests run the checker on logs that they write. Each *_test.py of a subfolder is one test.
set(python_path PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR})
file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.py)
foreach(file IN LISTS files)
  cmake_path(GET file STEM stem)
  set(name evidence_${stem})
  set(file_of_${name} ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  add_test(NAME ${name} COMMAND python3 -B ${file_of_${name}})
  set_tests_properties(${name} PROPERTIES LABELS evidence TIMEOUT 1800
    ENVIRONMENT "KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};${python_path}")
  set(more_folders "")
  if(name MATCHES "diff|gates|baseline|notice")
    set(more_folders checker/diff)
  endif()
  if(name MATCHES "slicing|ownership|entit")
    set(more_folders checker/slice checker/load checker/entities checker/diff)
  endif()
  kelpie_covers(${name} TARGETS kelpie-checker kelpie-trace PATHS tests/evidence/${file}
    ONLY trace checker/observe checker/refine checker/driver checker/report checker/ci checker/init checker/cli ${more_folders})
endforeach()
kelpie_covers(evidence_spark_job_test PATHS python/kelpie/spark.py python/kelpie/spark_job/ checker/entities/)
kelpie_covers(evidence_spark_store_test PATHS python/kelpie/spark.py python/kelpie/spark_job/ checker/entities/)
kelpie_covers(evidence_spark_sources_test PATHS python/kelpie/spark.py python/kelpie/spark_job/ checker/entities/)
kelpie_covers(evidence_spark_clock_test evidence_spark_readers_test PATHS python/kelpie/spark_job/ checker/entities/)
kelpie_covers(evidence_entity_page_test PATHS tests/evidence/testdata/released_orders/ tests/evidence/entities/entity_reports_test.py)
kelpie_covers(evidence_troubleshooting_test PATHS docs/troubleshooting.md docs/tutorial.md command/bench/)
kelpie_covers(evidence_python_values_test PATHS python/kelpie/recorder.py)
kelpie_covers(evidence_json_failures_test PATHS kelpie command/dispatch.sh command/kelpie.sh command/bench.sh command/bench/)
kelpie_covers(evidence_entities_test PATHS tests/evidence/entities/entities.checkpoint)
kelpie_covers(evidence_edited_mapping_test
  PATHS tests/evidence/entities/entities_test.py tests/evidence/testdata/released_rotated/ checker/entities/)
kelpie_covers(evidence_entity_rotation_test PATHS tests/evidence/entities/entities_test.py)
kelpie_covers(evidence_entity_long_rotation_test
  PATHS tests/evidence/entities/entities_test.py tests/evidence/entities/entity_rotation_test.py)
kelpie_covers(evidence_vacuity_law_test PATHS checker/entities/)
kelpie_covers(evidence_conjuncts_test PATHS tests/evidence/doubts/conjuncts.checkpoint checker/entities/)
kelpie_covers(evidence_released_entities_test PATHS tests/evidence/testdata/released_orders/)
kelpie_covers(evidence_released_stamps_test PATHS tests/evidence/testdata/released_stamps/ checker/entities/)
kelpie_covers(evidence_sorted_inputs_test PATHS tests/evidence/testdata/released_lanes/ tests/evidence/logs/following_test.py
  checker/entities/)
kelpie_covers(evidence_merged_doubts_test PATHS tests/evidence/testdata/released_doubts/ checker/entities/)
kelpie_covers(evidence_entity_order_test PATHS tests/evidence/entities/entity_deadlines_test.py tests/evidence/order/sorted_inputs_test.py
  tests/evidence/order/drawn_orders.py tests/evidence/order/order_differences.py python/kelpie/spark_job/)
kelpie_covers(evidence_entity_late_lines_test evidence_entity_shared_time_test evidence_troubleshooting_test
  PATHS tests/evidence/entities/entity_deadlines_test.py)
kelpie_covers(evidence_order_law_test PATHS python/kelpie/spark_job/ checker/entities/ tests/evidence/order/drawn_orders.py
  tests/evidence/order/order_oracle.py tests/evidence/order/order_modes.py tests/evidence/order/order_limits.py
  tests/evidence/order/order_differences.py)
kelpie_covers(evidence_model_doubts_test PATHS checker/explore/ checker/eval/ checker/liveness/ checker/tlc/ tla/resolve/)
kelpie_covers(evidence_explore_memory_test PATHS checker/explore/ checker/eval/cache/ checker/os/)
kelpie_covers(evidence_explore_recursion_test PATHS checker/explore/ checker/eval/)
kelpie_covers(evidence_stuck_test PATHS checker/explore/ checker/eval/action/ checker/tlc/)
kelpie_covers(evidence_leaf_rows_law_test PATHS checker/explore/ checker/eval/)

# kelpie_evidence_law(name test [unittest option...] [SECONDS n]): kelpie_law for one of the tests above.
function(kelpie_evidence_law name test)
  kelpie_law(${name} OF ${test} ENVIRONMENT ${python_path} COMMAND python3 -B ${file_of_${test}} ${ARGN})
endfunction()
kelpie_evidence_law(spark_clock_law_nightly_test evidence_spark_clock_test -k _law_)
kelpie_evidence_law(spark_readers_law_nightly_test evidence_spark_readers_test)
kelpie_evidence_law(entity_page_law_nightly_test evidence_entity_page_test -k _law_)
kelpie_evidence_law(spark_law_nightly_test evidence_spark_store_test -k _law_)
kelpie_evidence_law(gates_law_nightly_test evidence_gates_test -k _law_)
kelpie_evidence_law(obligations_law_nightly_test evidence_many_obligations_test -k _law_)
kelpie_evidence_law(keep_going_law_nightly_test evidence_keep_going_test -k _law_)
kelpie_evidence_law(entities_law_nightly_test evidence_entities_test -k _law_)
kelpie_evidence_law(entity_shards_law_nightly_test evidence_entity_reports_test -k _law_)
kelpie_evidence_law(entity_starts_law_nightly_test evidence_entity_starts_test -k _law_)
kelpie_evidence_law(entity_deadlines_law_nightly_test evidence_entity_deadlines_test -k _law_)
kelpie_evidence_law(entity_late_lines_law_nightly_test evidence_entity_late_lines_test -k _law_)
kelpie_evidence_law(entity_shared_time_law_nightly_test evidence_entity_shared_time_test -k _law_)
kelpie_evidence_law(directed_law_nightly_test evidence_directed_search_test -k _law_)
kelpie_evidence_law(first_turn_law_nightly_test evidence_first_turn_test -k _law_)
kelpie_evidence_law(ignored_lines_law_nightly_test evidence_ignored_lines_law_test)
kelpie_evidence_law(order_oracle_law_nightly_test evidence_order_law_test -k _law_each_ SECONDS 90)
kelpie_evidence_law(stuck_law_nightly_test evidence_stuck_test -k _law_)
kelpie_evidence_law(vacuity_law_nightly_test evidence_vacuity_law_test -k test_drawn_)
kelpie_evidence_law(offenders_law_nightly_test evidence_offenders_test -k _law_)
kelpie_evidence_law(blame_law_nightly_test evidence_blame_test -k _law_)
kelpie_evidence_law(slicing_law_nightly_test evidence_slicing_laws_test -k _law_)
kelpie_evidence_law(ownership_law_nightly_test evidence_ownership_laws_test -k _law_)
kelpie_evidence_law(ownership_formulas_law_nightly_test evidence_ownership_formulas_test -k _law_)
kelpie_evidence_law(open_obligation_law_nightly_test evidence_obligations_test -k meaning_of_the_formula)
kelpie_evidence_law(late_start_law_nightly_test evidence_late_start_test -k no_first_state)
kelpie_evidence_law(unknown_lines_law_nightly_test evidence_unknown_lines_test -k pasting_passes)
kelpie_evidence_law(draft_laws_long_test evidence_draft_laws_test)
kelpie_evidence_law(leaf_rows_law_nightly_test evidence_leaf_rows_law_test -k _law_the_)

foreach(name entity_starts first_turn)  # one seed takes seconds
  kelpie_sample(evidence_${name}_test CASES 1 COMMAND python3 -B ${file_of_evidence_${name}_test} -k _law_)
endforeach()
foreach(name blame directed_search draft_laws entity_deadlines entity_late_lines entity_page entity_shared_time
        gates ignored_lines_law keep_going offenders order_law ownership_formulas ownership_laws slicing_laws spark_clock
        spark_readers spark_store)
  kelpie_sample(evidence_${name}_test CASES 2 COMMAND python3 -B ${file_of_evidence_${name}_test} -k _law_)
endforeach()

kelpie_test(presentation_laws_test
  SOURCES presentation/presentation_laws_test.cpp presentation/presentation.cpp presentation/log_style.cpp presentation/lock_run.cpp
  DEPENDS checker/cli LINKS ${ISAL_LIBRARY} ${ZSTD_LIBRARY} LABELS evidence)
kelpie_link_optimised_first(presentation_laws_test)
kelpie_law(presentation_laws_long_test OF presentation_laws_test FILTER *HoldForEverySeed SECONDS 90)
kelpie_start_first(presentation_laws_test evidence_entity_late_lines_test evidence_entity_deadlines_test
  evidence_long_checks_test evidence_entities_test)
