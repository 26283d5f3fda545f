# These tests run the checker on logs that they write. Each *_test.py of this folder is one test.
file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.py)
foreach(file IN LISTS files)
  string(REPLACE .py "" name evidence_${file})
  add_test(NAME ${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  set_tests_properties(${name} PROPERTIES LABELS evidence TIMEOUT 600 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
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
kelpie_covers(evidence_spark_clock_test evidence_spark_readers_test PATHS python/kelpie/spark_job/ checker/entities/)
kelpie_law(spark_clock_law_nightly_test OF evidence_spark_clock_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/spark_clock_test.py -k _law_)
kelpie_law(spark_readers_law_nightly_test OF evidence_spark_readers_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/spark_readers_test.py)
kelpie_covers(evidence_entity_page_test PATHS tests/evidence/testdata/released_orders/ tests/evidence/entity_reports_test.py)
kelpie_law(entity_page_law_nightly_test OF evidence_entity_page_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entity_page_test.py -k _law_)
kelpie_law(spark_law_nightly_test OF evidence_spark_store_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/spark_store_test.py -k _law_)
kelpie_covers(evidence_troubleshooting_test PATHS docs/troubleshooting.md docs/tutorial.md command/bench/)
kelpie_covers(evidence_python_values_test PATHS python/kelpie/recorder.py)
kelpie_covers(evidence_json_failures_test PATHS kelpie command/dispatch.sh command/kelpie.sh command/bench.sh command/bench/)
kelpie_law(gates_law_nightly_test OF evidence_gates_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/gates_test.py -k _law_)
kelpie_law(obligations_law_nightly_test OF evidence_many_obligations_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/many_obligations_test.py -k _law_)
kelpie_law(keep_going_law_nightly_test OF evidence_keep_going_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/keep_going_test.py -k _law_)
kelpie_covers(evidence_entities_test PATHS tests/evidence/entities.checkpoint)
kelpie_covers(evidence_released_entities_test PATHS tests/evidence/testdata/released_orders/)
kelpie_covers(evidence_released_stamps_test PATHS tests/evidence/testdata/released_stamps/ checker/entities/)
kelpie_covers(evidence_sorted_inputs_test PATHS tests/evidence/testdata/released_lanes/ tests/evidence/following_test.py
  checker/entities/)
kelpie_covers(evidence_merged_doubts_test PATHS tests/evidence/testdata/released_doubts/ checker/entities/)
kelpie_law(entities_law_nightly_test OF evidence_entities_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entities_test.py -k _law_)
kelpie_law(entity_shards_law_nightly_test OF evidence_entity_reports_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entity_reports_test.py -k _law_)
kelpie_law(entity_starts_law_nightly_test OF evidence_entity_starts_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entity_starts_test.py -k _law_)
kelpie_law(entity_deadlines_law_nightly_test OF evidence_entity_deadlines_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entity_deadlines_test.py -k _law_)
kelpie_covers(evidence_entity_order_test PATHS tests/evidence/entity_deadlines_test.py tests/evidence/sorted_inputs_test.py
  tests/evidence/drawn_orders.py tests/evidence/order_differences.py python/kelpie/spark_job/)
kelpie_covers(evidence_entity_late_lines_test PATHS tests/evidence/entity_deadlines_test.py)
kelpie_law(entity_late_lines_law_nightly_test OF evidence_entity_late_lines_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/entity_late_lines_test.py -k _law_)
kelpie_law(directed_law_nightly_test OF evidence_directed_search_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/directed_search_test.py -k _law_)
kelpie_law(first_turn_law_nightly_test OF evidence_first_turn_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/first_turn_test.py -k _law_)
kelpie_law(ignored_lines_law_nightly_test OF evidence_ignored_lines_law_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/ignored_lines_law_test.py)
kelpie_covers(evidence_order_law_test PATHS python/kelpie/spark_job/ checker/entities/ tests/evidence/drawn_orders.py
  tests/evidence/order_oracle.py tests/evidence/order_modes.py tests/evidence/order_limits.py
  tests/evidence/order_differences.py)
kelpie_law(order_oracle_law_nightly_test OF evidence_order_law_test SECONDS 90
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/order_law_test.py -k _law_each_)
kelpie_covers(evidence_model_doubts_test PATHS checker/explore/ checker/eval/ checker/liveness/ checker/tlc/ tla/resolve/)
kelpie_covers(evidence_explore_memory_test PATHS checker/explore/ checker/eval/cache/ checker/os/)
kelpie_covers(evidence_explore_recursion_test PATHS checker/explore/ checker/eval/)
kelpie_covers(evidence_stuck_test PATHS checker/explore/ checker/eval/action/ checker/tlc/)
kelpie_law(stuck_law_nightly_test OF evidence_stuck_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/stuck_test.py -k _law_)
kelpie_law(offenders_law_nightly_test OF evidence_offenders_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/offenders_test.py -k _law_)
kelpie_law(blame_law_nightly_test OF evidence_blame_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/blame_test.py -k _law_)
kelpie_law(slicing_law_nightly_test OF evidence_slicing_laws_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/slicing_laws_test.py -k _law_)
kelpie_law(ownership_law_nightly_test OF evidence_ownership_laws_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/ownership_laws_test.py -k _law_)
kelpie_law(ownership_formulas_law_nightly_test OF evidence_ownership_formulas_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/ownership_formulas_test.py -k _law_)

kelpie_test(presentation_laws_test SOURCES presentation_laws_test.cpp presentation.cpp log_style.cpp lock_run.cpp
  DEPENDS checker/cli LINKS ${ISAL_LIBRARY} ${ZSTD_LIBRARY} LABELS evidence)
kelpie_link_optimised_first(presentation_laws_test)
kelpie_law(presentation_laws_long_test OF presentation_laws_test FILTER *HoldForEverySeed SECONDS 90)
kelpie_law(draft_laws_long_test OF evidence_draft_laws_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/draft_laws_test.py)
kelpie_covers(evidence_leaf_rows_law_test PATHS checker/explore/ checker/eval/)
kelpie_law(leaf_rows_law_nightly_test OF evidence_leaf_rows_law_test
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/leaf_rows_law_test.py -k _law_the_)
