kelpie_room(checker/driver
  SOURCES checkpoint_file.cpp checkpoints.cpp events_around.cpp following.cpp itf_value.cpp order_pass.cpp
          read_warnings.cpp spec_side.cpp trace_check.cpp witness_groups.cpp witness_trace.cpp
  DEPENDS checker/load checker/os checker/report checker/recheck trace/order trace/io)
