find_path(ISAL_INCLUDE_DIR isa-l/crc.h REQUIRED)
find_library(ISAL_LIBRARY isal REQUIRED)
find_path(ZSTD_INCLUDE_DIR zstd.h REQUIRED)
find_library(ZSTD_LIBRARY zstd REQUIRED)
kelpie_room(trace/file
  SOURCES json_cursor.cpp json_string.cpp json_value.cpp json_fields.cpp json_claim.cpp json_read.cpp json_write.cpp
          json_write_value.cpp frame.cpp frame_block.cpp frame_index.cpp frame_source.cpp line_source.cpp
          json_document.cpp tla_text.cpp tlc_source.cpp
          itf_source.cpp itf_writer.cpp observed_state.cpp format_version.cpp input.cpp output.cpp sniff.cpp
          sequence_check.cpp trace_reader.cpp trace_writer.cpp run.cpp
          delimited_source.cpp event_source.cpp itf_events.cpp itf_values.cpp raw_text.cpp read_warning.cpp utf16.cpp
          decompressor.cpp edn.cpp log_folder.cpp record_reader.cpp text_line.cpp
          collected_log.cpp field_list.cpp line_pairs.cpp log_text.cpp loose_json.cpp otlp.cpp table.cpp
          time_direction.cpp
  DEPENDS trace/value
  LINKS ${ISAL_LIBRARY} ${ZSTD_LIBRARY})
