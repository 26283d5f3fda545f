# Rooms of impl/, bottom up; docs/architecture.md has the table.
kelpie_room(impl/env SOURCES check.cpp)
kelpie_room(impl/wal
  SOURCES record_bytes.cpp segment_names.cpp log.cpp log_scan.cpp repair.cpp group_log.cpp posix_folder.cpp
  DEPENDS impl/env
  LINKS ${ISAL_LIBRARY})
kelpie_room(impl/sim
  SOURCES random.cpp faults.cpp clock.cpp world.cpp partitions.cpp network.cpp host.cpp fault_driver.cpp disk.cpp
  DEPENDS impl/env)
kelpie_room(impl/store
  SOURCES transaction.cpp ranges.cpp memory_store.cpp comparisons.cpp sim_store.cpp
  DEPENDS impl/sim impl/env)
# A library of its own, so that what does without RocksDB does not load it. No program links it.
if(KELPIE_TESTS OR KELPIE_BENCH)
  find_path(ROCKSDB_INCLUDE_DIR rocksdb/db.h REQUIRED)
  find_library(ROCKSDB_LIBRARY rocksdb REQUIRED)
  kelpie_room(impl/rocks
    SOURCES row_bytes.cpp log_mark.cpp entries.cpp rocks_store.cpp
    DEPENDS impl/store
    LINKS ${ROCKSDB_LIBRARY})
endif()
kelpie_room(impl/machines
  SOURCES bugs.cpp lease/lease_rows.cpp lease/lease_machine.cpp lease/lease_session.cpp lease/lease_actor.cpp
          row_text.cpp wal/operation.cpp wal/window_row.cpp wal/wal_machine.cpp wal/owner_machine.cpp
          migration/migration_rows.cpp migration/actor_host.cpp migration/actor_host_commits.cpp
          migration/migration_primary.cpp migration/process_keeper.cpp
          membership/membership_rows.cpp membership/session_keeper.cpp membership/member_machine.cpp
          membership/member_primary.cpp
          agent/agent_rows.cpp agent/agent_host.cpp agent/agent_iteration.cpp agent/agent_commits.cpp
          registry/registry_rows.cpp registry/seat_keeper.cpp registry/caller.cpp registry/actor_server.cpp
          registry/actor_server_rows.cpp registry/handled_row.cpp
          transaction/transaction_client.cpp transaction/committer.cpp
  DEPENDS impl/store impl/env)
kelpie_room(impl/node
  SOURCES event_writer.cpp store_witness.cpp lease_terms.cpp emit.cpp lease_node.cpp log_emit.cpp log_node.cpp
          migration_terms.cpp migration_emit.cpp membership_emit.cpp membership_node.cpp
          placement_claims.cpp ownership_emit.cpp
          agent_emit.cpp agent_node.cpp
          activation_claims.cpp registry_emit.cpp registry_node.cpp transaction_emit.cpp
  DEPENDS impl/machines impl/store impl/wal impl/env trace/value)
kelpie_room(impl/cluster
  SOURCES world_summary.cpp stage.cpp outcome_book.cpp run_summary.cpp counter.cpp workload.cpp cluster.cpp log_disk.cpp log_clients.cpp log_cluster.cpp
          migration_workload.cpp actor_summary.cpp migration_cluster.cpp membership_workload.cpp membership_cluster.cpp
          ownership_cluster.cpp
          tool_service.cpp agent_workload.cpp agent_cluster.cpp
          registry_workload.cpp registry_cluster.cpp store_cluster.cpp
  DEPENDS impl/node impl/machines impl/store impl/sim impl/wal impl/env)
kelpie_room(impl/main
  SOURCES run_directory.cpp system.cpp steering.cpp simulate_verb.cpp wal_verb.cpp store_recording.cpp
  DEPENDS impl/cluster impl/node impl/machines impl/store impl/env impl/wal trace/options trace/record trace/io trace/file trace/value)
add_executable(kelpie-simulate main/kelpie_simulate_main.cpp)
target_link_libraries(kelpie-simulate PRIVATE kelpie_impl_main kelpie_warnings)
add_executable(kelpie-wal main/kelpie_wal_main.cpp)
target_link_libraries(kelpie-wal PRIVATE kelpie_impl_main kelpie_warnings)
