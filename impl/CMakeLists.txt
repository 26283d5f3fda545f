# Rooms of impl/, bottom up; docs/contributing/architecture.md has the table.
kelpie_room(impl/actors SOURCES execute.cpp registry.cpp counter.cpp account.cpp agent.cpp)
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
# A library of its own, so that what does without RocksDB does not load it.
if(KELPIE_NODE OR KELPIE_BENCH)
  find_path(ROCKSDB_INCLUDE_DIR rocksdb/db.h REQUIRED)
  find_library(ROCKSDB_LIBRARY rocksdb REQUIRED)
  kelpie_room(impl/rocks
    SOURCES row_bytes.cpp log_check.cpp log_mark.cpp entries.cpp rocks_store.cpp
    DEPENDS impl/store
    LINKS ${ROCKSDB_LIBRARY} ${ISAL_LIBRARY})
  target_include_directories(kelpie_impl_rocks SYSTEM PUBLIC ${ROCKSDB_INCLUDE_DIR})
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
          node/node_types.cpp node/node_rows.cpp node/tool_call.cpp node/actor_runtime.cpp node/on_demand_host.cpp
          node/on_demand_primary.cpp node/lease_scan.cpp node/roster.cpp node/router.cpp node/call_log.cpp
          node/call_results.cpp node/resume_scan.cpp
  DEPENDS impl/actors impl/store impl/env)
find_package(Protobuf REQUIRED)
# kelpie_impl_proto(wire [FOLDER]): the library kelpie_impl_wire_proto, from wire.proto in FOLDER or in wire/. Generated
# code is not held to our warnings, and its headers are system headers to ours.
function(kelpie_impl_proto name)
  set(target kelpie_impl_${name}_proto)
  set(from ${CMAKE_CURRENT_SOURCE_DIR}/${name})
  if(ARGN)
    set(from ${CMAKE_CURRENT_SOURCE_DIR}/${ARGN})
  endif()
  set(to ${CMAKE_CURRENT_BINARY_DIR}/proto)
  file(MAKE_DIRECTORY ${to})
  add_custom_command(
    OUTPUT ${to}/${name}.pb.cc ${to}/${name}.pb.h
    COMMAND protobuf::protoc --cpp_out=${to} --proto_path=${from} ${from}/${name}.proto
    DEPENDS ${from}/${name}.proto protobuf::protoc
    VERBATIM)
  add_library(${target} STATIC ${to}/${name}.pb.cc ${to}/${name}.pb.h)
  add_custom_target(${target}_sources DEPENDS ${to}/${name}.pb.h)
  add_dependencies(${target} ${target}_sources)
  add_dependencies(generated_headers ${target}_sources)
  target_include_directories(${target} SYSTEM PUBLIC ${to})
  target_link_libraries(${target} PUBLIC protobuf::libprotobuf-lite)
endfunction()
kelpie_impl_proto(wire)
kelpie_room(impl/wire
  SOURCES store_proto.cpp envelope.cpp record.cpp schema.cpp
  DEPENDS impl/machines impl/store impl/env
  LINKS kelpie_impl_wire_proto ${ISAL_LIBRARY})
kelpie_room(impl/node
  SOURCES event_writer.cpp store_witness.cpp lease_terms.cpp emit.cpp lease_node.cpp log_emit.cpp log_node.cpp
          migration_terms.cpp migration_emit.cpp membership_emit.cpp membership_node.cpp
          derived_steps.cpp placement_claims.cpp ownership_emit.cpp projector.cpp causal_order.cpp log_instances.cpp
          session_ttls.cpp
          node.cpp log_worker.cpp clock_rates.cpp
          node_lease_emit.cpp node_log_emit.cpp node_agent_emit.cpp node_call_emit.cpp node_fence_emit.cpp node_emit.cpp
          client_emit.cpp client_replay.cpp node_rule_emit.cpp
          agent_emit.cpp agent_node.cpp
          activation_claims.cpp registry_emit.cpp registry_node.cpp transaction_emit.cpp
  DEPENDS impl/wire impl/machines impl/store impl/wal impl/env trace/value)
kelpie_impl_proto(node_service server)
kelpie_room(impl/service
  SOURCES reply.cpp call_service.cpp node_driver.cpp
  DEPENDS impl/node impl/wire impl/machines impl/actors impl/env
  LINKS kelpie_impl_node_service_proto)
kelpie_room(impl/cluster
  SOURCES world_summary.cpp stage.cpp outcome_book.cpp run_summary.cpp counter.cpp workload.cpp cluster.cpp log_disk.cpp log_clients.cpp log_cluster.cpp
          migration_workload.cpp actor_summary.cpp migration_cluster.cpp membership_workload.cpp membership_cluster.cpp
          run_recording.cpp ownership_cluster.cpp node_settings.cpp node_disk.cpp node_caller.cpp node_workload.cpp
          node_cluster.cpp brief_lapses.cpp
          tool_service.cpp agent_workload.cpp agent_cluster.cpp
          registry_workload.cpp registry_cluster.cpp store_cluster.cpp
  DEPENDS impl/service impl/node impl/machines impl/store impl/sim impl/wal impl/env)
kelpie_room(impl/drive
  SOURCES fields.cpp manual_world.cpp lease_target.cpp membership_target.cpp log_target.cpp adapter.cpp
  DEPENDS impl/cluster impl/node impl/machines impl/store impl/sim impl/wal impl/env trace/file trace/value)
kelpie_room(impl/main
  SOURCES run_directory.cpp system.cpp steering.cpp simulate_verb.cpp wal_verb.cpp store_recording.cpp
  DEPENDS impl/drive impl/cluster impl/node impl/machines impl/store impl/env impl/wal trace/options trace/record trace/io trace/file trace/value)
add_executable(kelpie-simulate main/kelpie_simulate_main.cpp)
target_link_libraries(kelpie-simulate PRIVATE kelpie_impl_main kelpie_warnings)
kelpie_link_optimised_first(kelpie-simulate)
add_executable(kelpie-wal main/kelpie_wal_main.cpp)
target_link_libraries(kelpie-wal PRIVATE kelpie_impl_main kelpie_warnings)

# The real node is a program of its own, so that no other one needs gRPC or RocksDB.
if(KELPIE_NODE)
  find_path(GRPC_INCLUDE_DIR grpcpp/grpcpp.h REQUIRED)
  # gRPC's own CMake package needs the protoc plugins, which the generic API does without.
  set(kelpie_grpc_names grpc++ grpc gpr absl_synchronization)
  if(NOT EXISTS ${GRPC_INCLUDE_DIR}/grpcpp/version_info.h)
    message(FATAL_ERROR "The node needs gRPC 1.51 or later, and the one in ${GRPC_INCLUDE_DIR} is older")
  endif()
  find_path(ABSL_INCLUDE_DIR absl/base/config.h HINTS ${GRPC_INCLUDE_DIR} REQUIRED)
  if(EXISTS ${ABSL_INCLUDE_DIR}/absl/log/log_sink.h)
    list(APPEND kelpie_grpc_names absl_log_globals absl_log_initialize absl_log_sink absl_log_internal_log_sink_set
      absl_log_internal_check_op absl_log_internal_message absl_log_internal_nullguard)
  endif()
  foreach(library IN LISTS kelpie_grpc_names)
    find_library(GRPC_LIBRARY_${library} ${library} REQUIRED)
    list(APPEND kelpie_grpc_libraries ${GRPC_LIBRARY_${library}})
  endforeach()
  find_library(CRYPTO_LIBRARY crypto REQUIRED)
  kelpie_room(impl/rpc SOURCES address.cpp certificate.cpp channel.cpp grpc_log.cpp transport.cpp unary_client.cpp
    LINKS ${kelpie_grpc_libraries} ${CRYPTO_LIBRARY} Threads::Threads)
  kelpie_compiling_target(kelpie_impl_rpc rpc_target)
  target_include_directories(${rpc_target} SYSTEM PRIVATE ${GRPC_INCLUDE_DIR})
  # Without it, Abseil's headers call functions that its packaged libraries lack. Our own assertions ignore it.
  target_compile_definitions(${rpc_target} PRIVATE NDEBUG)
  kelpie_impl_proto(etcd)
  kelpie_room(impl/etcd SOURCES etcd_store.cpp DEPENDS impl/rpc impl/store LINKS kelpie_impl_etcd_proto)
  find_library(MICROHTTPD_LIBRARY microhttpd REQUIRED)
  kelpie_room(impl/server
    SOURCES client_service.cpp node_main.cpp
            posix.cpp event_log.cpp data_directory.cpp record_files.cpp store_service.cpp peer_links.cpp node_loop.cpp
            client.cpp cluster_client.cpp node_startup.cpp node_server.cpp node_verb.cpp client_verbs.cpp
            project_verb.cpp tls_options.cpp etcd_service.cpp etcd_records.cpp http_server.cpp metrics.cpp
            log_service.cpp tool_runner.cpp run_command.cpp small_limits.cpp
            conditions.cpp condition_query.cpp certificate_watch.cpp rollback_guard.cpp etcd_flags.cpp
            actor_list.cpp node_rotation.cpp hand_over.cpp
    DEPENDS impl/actors impl/wal impl/etcd impl/rpc impl/main impl/service impl/node impl/wire impl/rocks impl/machines impl/sim trace/options trace/io trace/file
    LINKS ${MICROHTTPD_LIBRARY})
  target_link_libraries(kelpie_impl_server PRIVATE kelpie_impl_node_service_proto)
  kelpie_room(impl/disk SOURCES power_loss.cpp faulty_disk.cpp)
  add_library(kelpie_disk MODULE disk/preload.cpp)
  set_target_properties(kelpie_disk PROPERTIES
    PREFIX "" OUTPUT_NAME kelpie-disk LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  target_include_directories(kelpie_disk PRIVATE ${PROJECT_SOURCE_DIR})
  # It runs before a sanitizer has started. Fortified headers would define some of its functions.
  target_compile_options(kelpie_disk PRIVATE -fno-sanitize=all -U_FORTIFY_SOURCE)
  target_link_options(kelpie_disk PRIVATE -fno-sanitize=all)
  target_link_libraries(kelpie_disk PRIVATE ${CMAKE_DL_LIBS} Threads::Threads kelpie_warnings)
  add_dependencies(kelpie_impl_disk kelpie_disk)
  kelpie_room(impl/torture
    SOURCES small_disk.cpp proxy.cpp child_process.cpp history.cpp local_cluster.cpp workload.cpp unattended.cpp nemesis.cpp torture_run.cpp
            termination.cpp
            torture_verb.cpp etcd_cluster.cpp tool_ledger.cpp namespaces.cpp backlog.cpp file_steps.cpp
            call_book.cpp caller.cpp last_calls.cpp lost_files.cpp start_probes.cpp outside_trace.cpp call_patterns.cpp
    DEPENDS impl/disk impl/server impl/service impl/rpc impl/main impl/sim impl/wal trace/options trace/file trace/value)
  add_executable(kelpie-node torture/kelpie_node_main.cpp)
  target_link_libraries(kelpie-node PRIVATE kelpie_impl_torture kelpie_warnings)
endif()
