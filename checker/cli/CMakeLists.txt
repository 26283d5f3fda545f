kelpie_room(checker/cli
  SOURCES spec_loading.cpp trace_list.cpp spec_choice.cpp spec_side.cpp interrupt.cpp checkpoint_file.cpp
          checkpoints.cpp itf_value.cpp following.cpp mapping_loading.cpp order_file.cpp trace_check.cpp
          order_pass.cpp events_around.cpp explored_pairs.cpp report_files.cpp witness_trace.cpp witness_groups.cpp
          recheck_verb.cpp at_event.cpp kept_events.cpp needed_events.cpp counterparts.cpp retelling.cpp refusal.cpp
          read_warnings.cpp
          result_folder.cpp smaller_trace.cpp minimize.cpp check_verb.cpp search_options.cpp guard_options.cpp
          eval_options.cpp outside.cpp process.cpp worker_pool.cpp tlc_options.cpp inductive.cpp explore_verb.cpp
          parse_verb.cpp stack.cpp
  DEPENDS checker/report checker/recheck trace/order trace/io)
add_executable(kelpie-checker checker_main.cpp)
target_link_libraries(kelpie-checker PRIVATE kelpie_checker_cli kelpie_warnings)
