# The two files that include nlohmann come first, so that a unity build compiles it once.
kelpie_room(checker/driver
  SOURCES checkpoint_file.cpp witness_reader.cpp at_event.cpp canonical_pass.cpp checkpoints.cpp event_mapper.cpp
          event_stream.cpp events_around.cpp following.cpp live_check.cpp order_evidence.cpp order_pass.cpp
          read_warnings.cpp settings.cpp spec_side.cpp trace_check.cpp trace_input.cpp witness_groups.cpp
          witness_trace.cpp log_fields.cpp log_lines.cpp log_time.cpp operation_fields.cpp
          ambiguous_fields.cpp line_listing.cpp line_use.cpp
          mapped_lines.cpp witness_mapping.cpp refusal.cpp
  DEPENDS checker/load checker/os checker/report checker/recheck trace/order trace/io)
