# Judges of the simulated systems that stand where their clients stand.
add_library(kelpie_test_complaints STATIC
  complaints/complaints.cpp complaints/log_complaints.cpp complaints/migration_complaints.cpp
  complaints/membership_complaints.cpp complaints/agent_complaints.cpp complaints/registry_complaints.cpp
  complaints/store_complaints.cpp complaints/ownership_complaints.cpp)
target_link_libraries(kelpie_test_complaints PUBLIC kelpie_impl_cluster kelpie_test_serial PRIVATE kelpie_warnings)
target_compile_options(kelpie_test_complaints PRIVATE ${kelpie_test_optimisation})
kelpie_unity(kelpie_test_complaints)

kelpie_test_program(impl_tests)
kelpie_test(impl_sim_test SOURCES sim_test.cpp partition_test.cpp DEPENDS impl/sim impl/env)
kelpie_test(impl_store_test SOURCES store_test.cpp store_range_test.cpp
  DEPENDS impl/torture impl/etcd impl/rocks impl/store impl/sim impl/env)
kelpie_test(impl_rocks_store_test
  SOURCES rocks_store_test.cpp rocks_opening_test.cpp rocks_torn_log_test.cpp rocks_witness_test.cpp known_versions_test.cpp row_bytes_test.cpp
          insert_hints_test.cpp lossy_files.cpp lossy_names.cpp
  DEPENDS impl/rocks impl/store
  LINKS ${ROCKSDB_LIBRARY})
kelpie_nightly(power_failures_nightly_test OF impl_rocks_store_test FILTER *NoPowerFailureLosesACommit
  TIMEOUT 3600 ENVIRONMENT KELPIE_POWER_FAILURES_ALL=1)
kelpie_test(impl_rocks_epoch_test
  SOURCES rocks_epoch_test.cpp lossy_files.cpp lossy_names.cpp
  DEPENDS impl/rocks impl/store
  LINKS ${ROCKSDB_LIBRARY})
kelpie_test(impl_store_history_test
  SOURCES store_history_test.cpp lossy_files.cpp lossy_names.cpp
  DEPENDS impl/rocks impl/store impl/sim impl/env
  LINKS ${ROCKSDB_LIBRARY} kelpie_test_serial)
kelpie_test(impl_lease_test
  SOURCES lease_session_test.cpp lease_actor_test.cpp
  DEPENDS impl/machines impl/store impl/env)
kelpie_test(impl_session_test SOURCES session_test.cpp DEPENDS impl/machines impl/store impl/env)
kelpie_test(impl_cluster_test
  SOURCES cluster_test.cpp lease_replay.cpp event_digest.cpp
  DEPENDS impl/cluster trace/value)
kelpie_test(impl_simulate_test
  SOURCES simulate_test.cpp bug_effects_test.cpp
  DEPENDS impl/main impl/machines trace/file trace/value)
kelpie_test(impl_sources_test SOURCES sources_test.cpp)
kelpie_test(impl_wal_test
  SOURCES wal_log_test.cpp wal_damage_test.cpp wal_repair_test.cpp wal_recovery_test.cpp wal_files_test.cpp
    wal_synced_test.cpp synced_files.cpp
  DEPENDS impl/wal impl/sim impl/env)
# The test of a failed sync scans whole segments byte by byte, which takes minutes under the thread sanitizer.
kelpie_threads_test(wal_races_test SOURCES wal_files_test.cpp DEPENDS impl/wal impl/sim FILTER *ThreadsShareSyncs*)
kelpie_test(impl_log_cluster_test
  SOURCES log_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_migration_cluster_test
  SOURCES migration_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_membership_cluster_test
  SOURCES membership_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_ownership_cluster_test
  SOURCES ownership_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_agent_cluster_test
  SOURCES agent_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_counter_history_test SOURCES counter_history_test.cpp)
kelpie_test(impl_registry_test
  SOURCES actor_server_test.cpp caller_test.cpp
  DEPENDS impl/machines impl/store impl/env)
kelpie_test(impl_registry_cluster_test
  SOURCES registry_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_store_cluster_test
  SOURCES store_cluster_test.cpp
  DEPENDS impl/cluster trace/value
  LINKS kelpie_test_complaints)
kelpie_test(impl_wal_verb_test SOURCES wal_verb_test.cpp DEPENDS impl/main impl/wal LINKS kelpie_test_golden)

# The real node. Its tests start their own servers, on free ports of the loopback interface.
kelpie_test(impl_wire_test SOURCES wire_test.cpp projector_test.cpp DEPENDS impl/main impl/cluster impl/wire)
kelpie_law(projector_all_test OF impl_wire_test FILTER ProjectorTest.*BothWays)
kelpie_test(impl_server_test SOURCES server_test.cpp rollback_guard_test.cpp backlog_wait_test.cpp
  DEPENDS impl/torture impl/server)
kelpie_test(impl_disk_test ALONE SOURCES faulty_disk_test.cpp DEPENDS impl/disk impl/torture LINKS kelpie_places)
function(kelpie_node_test name)
  add_test(NAME node_${name}_test
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/node_test.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${name})
  set_tests_properties(node_${name}_test PROPERTIES TIMEOUT 900 ${ARGN})
  kelpie_covers(node_${name}_test TARGETS kelpie-node kelpie-checker kelpie-trace kelpie-wal kelpie-simulate ONLY impl)
endfunction()
foreach(name cluster calls dropped refusals http tls kept_sample failover actor_list hand_over hand_over_on_etcd)
  kelpie_node_test(${name})
endforeach()
# One at a time: clusters that starve each other of processor time lose their sessions.
foreach(name torture torture_etcd torture_bug)
  kelpie_node_test(${name} RESOURCE_LOCK torture)
endforeach()
kelpie_node_test(torture_gaps RESOURCE_LOCK torture)
kelpie_make_nightly(node_torture_gaps_test TIMEOUT 7200)
kelpie_start_first(node_torture_test)
kelpie_node_test(torture_calls RESOURCE_LOCK torture)
kelpie_make_nightly(node_torture_calls_test TIMEOUT 3600)
kelpie_node_test(torture_long RESOURCE_LOCK torture)
kelpie_make_nightly(node_torture_long_test TIMEOUT 7200)
foreach(name clean_stop rollback certificates shared_etcd foreign_keys etcd_roles full_disk etcd_faults host_names)
  kelpie_node_test(${name} SKIP_RETURN_CODE 77)
endforeach()
kelpie_node_test(torture_namespaces RESOURCE_LOCK torture SKIP_RETURN_CODE 77)
kelpie_node_test(torture_namespaces_long RESOURCE_LOCK torture SKIP_RETURN_CODE 77)
kelpie_make_nightly(node_torture_namespaces_long_test TIMEOUT 7200)
find_program(KELPIE_SYSTEM_PYTHON python3 HINTS /usr/bin)  # the one that sees Debian's python3-grpcio
foreach(name node_service_test node_traces_test)
  add_test(NAME ${name}
    COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  set_tests_properties(${name} PROPERTIES TIMEOUT 900)
  kelpie_covers(${name} TARGETS kelpie-node ONLY impl PATHS tests/reference_system/parts/${name}.py tests/reference_system/parts/node_process.py)
endforeach()
kelpie_covers(node_traces_test TARGETS kelpie-checker kelpie-simulate PATHS docs/reference-system/traces.md)
add_test(NAME node_bugs_test
  COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/node_bugs_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(node_bugs_test PROPERTIES TIMEOUT 900)
kelpie_covers(node_bugs_test TARGETS kelpie-checker kelpie-simulate PATHS tests/reference_system/parts/node_bugs_test.py)
kelpie_covers(impl_sources_test PATHS impl/)
