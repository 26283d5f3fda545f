# Machines once more, with conditions that can be left out while they run.
add_executable(guard_rewriter rewrite_main.cpp conditions.cpp)
target_include_directories(guard_rewriter PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(guard_rewriter PRIVATE kelpie_warnings)
kelpie_unity(guard_rewriter)

set(machines
  lease/lease_actor lease/lease_machine lease/lease_session
  wal/wal_machine wal/owner_machine wal/window_row
  migration/actor_host migration/actor_host_commits migration/migration_primary migration/migration_rows
  membership/session_keeper membership/member_machine membership/member_primary
  agent/agent_host agent/agent_iteration agent/agent_commits
  registry/seat_keeper registry/caller registry/actor_server registry/actor_server_rows registry/handled_row
  transaction/committer transaction/transaction_client)
set(folder ${PROJECT_SOURCE_DIR}/impl/machines)
set(rewritten ${CMAKE_CURRENT_BINARY_DIR}/machines)
list(TRANSFORM machines PREPEND ${folder}/ OUTPUT_VARIABLE sources)
list(TRANSFORM sources APPEND .cpp)
list(TRANSFORM machines PREPEND ${rewritten}/ OUTPUT_VARIABLE copies)
list(TRANSFORM copies APPEND .cpp)
add_custom_command(OUTPUT ${copies} ${rewritten}/conditions.inc
  COMMAND guard_rewriter ${folder} ${rewritten} ${machines}
  DEPENDS guard_rewriter ${sources} VERBATIM)

# The program defines all of impl/machines itself, so that the linker takes nothing from that library.
get_target_property(unchanged kelpie_impl_machines SOURCES)
list(REMOVE_ITEM unchanged ${sources})
add_library(kelpie_test_machines OBJECT ${copies} ${unchanged})
target_include_directories(kelpie_test_machines PUBLIC ${PROJECT_SOURCE_DIR} ${rewritten})
target_link_libraries(kelpie_test_machines PRIVATE kelpie_warnings)
target_compile_options(kelpie_test_machines PRIVATE ${kelpie_test_optimisation})
kelpie_unity(kelpie_test_machines)

kelpie_test_program(guards_test OPTIMISED REPLACES kelpie_impl_machines)
kelpie_test(guards_test
  SOURCES guards_test.cpp guard_runs.cpp guard_table.cpp guard_table_test.cpp conditions_test.cpp conditions.cpp
          ../runs/judged_run.cpp
  DEPENDS checker/cli impl/main
  LINKS kelpie_test_machines kelpie_test_complaints)
kelpie_nightly(guards_all_test OF guards_test FILTER *GuardsAreMissed* TIMEOUT 7200 ENVIRONMENT KELPIE_GUARDS_ALL=1)
kelpie_covers(guards_test ONLY impl PATHS tests/reference_system/guards/README.md)
