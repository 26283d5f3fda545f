kelpie_evidence_tests(PATHS tests/entities/spark/)
kelpie_covers(evidence_sorted_inputs_test PATHS tests/logs/testdata/released_lanes/ tests/logs/following_test.py
  checker/entities/)
kelpie_covers(evidence_order_law_test PATHS python/kelpie/spark_job/ checker/entities/ tests/logs/order/drawn_orders.py
  tests/logs/order/order_oracle.py tests/logs/order/order_modes.py tests/logs/order/order_limits.py
  tests/logs/order/order_differences.py)
kelpie_evidence_law(ignored_lines_law_nightly_test evidence_ignored_lines_law_test)
kelpie_evidence_law(order_oracle_law_nightly_test evidence_order_law_test -k _law_each_ SECONDS 90)
kelpie_evidence_samples(ignored_lines_law order_law CASES 2)
