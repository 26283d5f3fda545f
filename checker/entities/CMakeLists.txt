kelpie_room(checker/entities
  SOURCES entity_line.cpp storage/state_codec.cpp entity_checker.cpp entity_table.cpp worker.cpp line_router.cpp
          entity_side.cpp entity_orders.cpp entity_starts.cpp replayer.cpp result/tally.cpp result/findings.cpp
          worker_team.cpp storage/log_position.cpp storage/entity_checkpoint.cpp result/examples.cpp entity_pass.cpp
          result/entity_result.cpp entity_check.cpp partition.cpp hidden_counts.cpp failed_entities.cpp
          regions/region_graph.cpp regions/region_search.cpp time/clock_cuts.cpp time/tick_action.cpp lifecycle.cpp
          time/timekeeper.cpp time/pending_ticks.cpp time/late_lines.cpp unborn_entity.cpp storage/partition_codec.cpp
          group_variables.cpp parked_groups.cpp result/late_entities.cpp
  DEPENDS checker/driver)
