find_path(ISAL_INCLUDE_DIR isa-l/crc.h REQUIRED)
find_library(ISAL_LIBRARY isal REQUIRED)
find_path(ZSTD_INCLUDE_DIR zstd.h REQUIRED)
find_library(ZSTD_LIBRARY zstd REQUIRED)
kelpie_room(trace/file
  SOURCES json_cursor.cpp json_string.cpp json_value.cpp json_fields.cpp json_claim.cpp json_read.cpp json_write.cpp
          json_write_value.cpp frame.cpp frame_block.cpp frame_index.cpp frame_source.cpp line_source.cpp
          states/json_document.cpp states/tla_text.cpp states/tlc_source.cpp
          itf_source.cpp itf_writer.cpp observed_state.cpp input.cpp output.cpp sniff.cpp
          followed_file.cpp follower.cpp sequence_check.cpp trace_reader.cpp trace_writer.cpp run.cpp
          delimited_source.cpp event_source.cpp states/itf_events.cpp states/itf_values.cpp raw_text.cpp read_warning.cpp log/utf16.cpp
          decompressor.cpp log/edn.cpp log/log_folder.cpp log/record_reader.cpp log/text_line.cpp
          log/collected_log.cpp log/field_list.cpp log/line_pairs.cpp log/log_text.cpp log/loose_json.cpp log/otlp.cpp
          log/otlp_values.cpp log/table.cpp
          log/stamp_order.cpp log/ignored_lines.cpp log/related_logs.cpp
          log/time_direction.cpp log/time_stamp.cpp log/file_times.cpp log/log_family.cpp log/inner_lines.cpp
          log/line_split.cpp log/continued_lines.cpp log/loss_notice.cpp log/log_parts.cpp log/table_header.cpp spool.cpp
          log/resent_lines.cpp log/stamp_doubts.cpp log/stamp_meanings.cpp log/wrapped_list.cpp log/line_time_scale.cpp
  DEPENDS trace/value
  LINKS ${ISAL_LIBRARY} ${ZSTD_LIBRARY})
