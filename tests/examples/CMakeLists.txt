# These tests run `kelpie drive` on the real programs of examples/drive, and on the reference system.
# Debian's interpreter comes first, because it is the one that sees Debian's python3-* packages.
find_program(KELPIE_SYSTEM_PYTHON python3 HINTS /usr/bin)

# kelpie_example_test(folder file class): exit code 77 means that a package is missing.
function(kelpie_example_test folder file class)
  set(name examples_${folder}_test)
  add_test(NAME ${name} COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${class})
  set_tests_properties(${name} PROPERTIES LABELS drive TIMEOUT 900 SKIP_RETURN_CODE 77
    ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_covers(${name} TARGETS kelpie-checker ONLY checker/drive PATHS tests/examples/${file} examples/drive/${folder}/)
endfunction()

kelpie_example_test(postgresql programs_test.py PostgresqlTest)
kelpie_example_test(pysyncobj programs_test.py PysyncobjTest)
kelpie_example_test(sqlite programs_test.py SqliteTest)
kelpie_example_test(redis programs_test.py RedisTest)
kelpie_example_test(rocksdb programs_test.py RocksdbTest)
kelpie_example_test(etcd programs_test.py EtcdTest)
kelpie_example_test(cluster programs_test.py ClusterTest)
kelpie_covers(examples_cluster_test TARGETS kelpie-node PATHS examples/drive/adapters/)
kelpie_make_nightly(examples_cluster_test TIMEOUT 1800)
kelpie_example_test(reference reference_test.py ReferenceTest)
kelpie_covers(examples_reference_test TARGETS kelpie-simulate ONLY impl/drive impl/main impl/node impl/machines impl/wal)
kelpie_example_test(reference_nightly reference_test.py SearchTest)
kelpie_make_nightly(examples_reference_nightly_test TIMEOUT 3600)
kelpie_example_test(original_specs original_specs_test.py OriginalSpecsTest)
kelpie_covers(examples_original_specs_test TARGETS kelpie-simulate kelpie-trace kelpie-node PATHS examples/original-specs/)

add_test(NAME examples_shop_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/shop_test.py)
set_tests_properties(examples_shop_test PROPERTIES LABELS evidence TIMEOUT 600 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(examples_shop_test TARGETS kelpie-checker PATHS tests/examples/shop_test.py examples/shop/
  ONLY trace checker/observe checker/refine checker/driver checker/report checker/ci checker/cli)

add_test(NAME examples_workflows_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/workflows_test.py)
set_tests_properties(examples_workflows_test PROPERTIES LABELS evidence ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
kelpie_covers(examples_workflows_test TARGETS kelpie-checker PATHS tests/examples/workflows_test.py examples/shop/ command/bench/
  ONLY checker/ci)
kelpie_make_nightly(examples_workflows_test TIMEOUT 3600)

# kelpie_servers_test(name class): `check` on the logs of the servers in examples/real-servers.
function(kelpie_servers_test name class)
  add_test(NAME ${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/real_servers_test.py ${class})
  set_tests_properties(${name} PROPERTIES LABELS evidence TIMEOUT 600 ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_covers(${name} TARGETS kelpie-checker PATHS tests/examples/real_servers_test.py examples/real-servers/
    ONLY trace checker/observe checker/refine checker/driver checker/report checker/cli)
endfunction()

kelpie_servers_test(servers_stored_runs_test StoredRunsTest)
kelpie_servers_test(servers_raft_spec_test RaftSpecTest)
set_tests_properties(servers_raft_spec_test PROPERTIES SKIP_RETURN_CODE 77)
kelpie_servers_test(servers_new_runs_test NewRunsTest)
kelpie_make_nightly(servers_new_runs_test TIMEOUT 3600)
kelpie_covers(docs_test PATHS examples/real-servers/)
