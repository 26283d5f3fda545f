kelpie_room(checker/explore
  SOURCES
    action_counter.cpp action_of_step.cpp expander.cpp explorer.cpp found_behaviors.cpp
    graph_maker.cpp liveness_judge.cpp outcome.cpp predicate_judge.cpp simulator.cpp successor_checker.cpp
    recorded_path.cpp step_instances.cpp walked_graph.cpp workers.cpp
    checkpoint/search_snapshot.cpp checkpoint/value_stream.cpp
    cache/decision_trees.cpp cache/leaf_edits.cpp cache/predicate_trees.cpp cache/row_places.cpp cache/step_cache.cpp
    store/row_coder.cpp store/row_layout.cpp
    store/large_memory.cpp store/memory_watch.cpp store/state_key.cpp store/state_store.cpp store/value_table.cpp
    tlc/alias.cpp tlc/assumptions.cpp tlc/left_out_steps.cpp tlc/possible.cpp tlc/postcondition.cpp
    tlc/spec_record.cpp tlc/trace_spec.cpp tlc/log_cursor.cpp
  DEPENDS checker/liveness)
target_include_directories(kelpie_checker_explore SYSTEM PRIVATE ${PROTOZERO_INCLUDE_DIR})
