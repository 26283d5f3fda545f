kelpie_room(checker/explore
  SOURCES explorer.cpp outcome.cpp found_behaviors.cpp liveness_judge.cpp expander.cpp expander_groups.cpp
          changed_value.cpp step_answers.cpp step_cache.cpp step_plans.cpp place_numbers.cpp place_tree.cpp
          workers.cpp action_of_step.cpp graph_maker.cpp simulator.cpp walked_graph.cpp predicate_judge.cpp
          predicate_memo.cpp predicate_trees.cpp member_memo.cpp state_key.cpp state_store.cpp value_table.cpp
          memory_watch.cpp alias.cpp assumptions.cpp large_memory.cpp spec_record.cpp postcondition.cpp possible.cpp
          constraints.cpp trace_spec.cpp left_out_steps.cpp
  DEPENDS checker/liveness)
