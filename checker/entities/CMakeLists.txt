kelpie_room(checker/entities
  SOURCES entity_line.cpp state_codec.cpp entity_checker.cpp entity_table.cpp worker.cpp line_router.cpp
          entity_side.cpp entity_orders.cpp entity_starts.cpp replayer.cpp tally.cpp findings.cpp worker_team.cpp
          log_position.cpp entity_checkpoint.cpp examples.cpp entity_pass.cpp entity_result.cpp entity_check.cpp
          partition.cpp hidden_counts.cpp failed_entities.cpp region_graph.cpp region_search.cpp
          clock_cuts.cpp tick_action.cpp timekeeper.cpp pending_ticks.cpp late_lines.cpp
          unborn_entity.cpp partition_codec.cpp
  DEPENDS checker/driver)
