# Rooms of trace/, bottom up; docs/contributing/architecture.md has the table.

find_package(Protobuf REQUIRED)

# Generated code is not held to our warnings, and its headers are system headers to ours.
set(kelpie_trace_proto_dir ${CMAKE_CURRENT_BINARY_DIR}/proto)
file(MAKE_DIRECTORY ${kelpie_trace_proto_dir})
add_custom_command(
  OUTPUT ${kelpie_trace_proto_dir}/trace.pb.cc ${kelpie_trace_proto_dir}/trace.pb.h
  COMMAND protobuf::protoc --cpp_out=${kelpie_trace_proto_dir}
          --proto_path=${CMAKE_CURRENT_SOURCE_DIR}/value ${CMAKE_CURRENT_SOURCE_DIR}/value/trace.proto
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/value/trace.proto protobuf::protoc
  VERBATIM)
add_library(kelpie_trace_proto STATIC ${kelpie_trace_proto_dir}/trace.pb.cc ${kelpie_trace_proto_dir}/trace.pb.h)
add_custom_target(kelpie_trace_proto_sources DEPENDS ${kelpie_trace_proto_dir}/trace.pb.h)
add_dependencies(kelpie_trace_proto kelpie_trace_proto_sources)
target_include_directories(kelpie_trace_proto SYSTEM PUBLIC ${kelpie_trace_proto_dir})
target_link_libraries(kelpie_trace_proto PUBLIC protobuf::libprotobuf-lite)

kelpie_room(trace/value
  SOURCES value.cpp result.cpp doubt.cpp event_names.cpp printable.cpp proto_encode.cpp proto_decode.cpp
          value_decoder.cpp line_template.cpp doubt_text.cpp
  LINKS kelpie_trace_proto)
# Headers only, and no installed header includes them.
find_path(PROTOZERO_INCLUDE_DIR protozero/pbf_writer.hpp)
if(NOT PROTOZERO_INCLUDE_DIR)
  message(FATAL_ERROR "Kelpie needs the headers of protozero. Install Debian's libprotozero-dev, or give the folder "
                      "that holds protozero/pbf_writer.hpp as -DPROTOZERO_INCLUDE_DIR=FOLDER.")
endif()
target_include_directories(kelpie_trace_value SYSTEM PUBLIC ${PROTOZERO_INCLUDE_DIR})
# g++ limits inlining by the size of a unit, and protozero would use up the share of the decoder.
target_compile_options(kelpie_trace_value PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=large-unit-insns=40000>)

add_subdirectory(file)

kelpie_room(trace/record
  SOURCES recorder.cpp emitter.cpp definitions.cpp ring_files.cpp record_decode.cpp drain.cpp recover.cpp
          live_recorder.cpp
  DEPENDS trace/file trace/value)

# Another project that adds this one gets the recorder only (cmake/subproject.cmake).
if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

kelpie_room(trace/io
  SOURCES destination.cpp temporary_path.cpp output_file.cpp file_content.cpp output_plan.cpp
          process.cpp process_guard.cpp program.cpp
  DEPENDS trace/file trace/value
  LINKS Threads::Threads)

kelpie_room(trace/options SOURCES command.cpp)

kelpie_room(trace/order
  SOURCES lanes.cpp happens_before.cpp log_order.cpp merged_trace.cpp plain_clocks.cpp run_header.cpp
          node_cursor.cpp order_audit.cpp read_ahead.cpp time_sort.cpp time_ties.cpp time_window.cpp
  DEPENDS trace/file trace/value
  LINKS Threads::Threads)

kelpie_room(trace/diff
  SOURCES ignored_fields.cpp event_diff.cpp divergence.cpp run_diff.cpp first_divergence.cpp render.cpp
  DEPENDS trace/order trace/file trace/value)

kelpie_room(trace/cli
  SOURCES trace_verbs.cpp cat.cpp convert.cpp trace_output.cpp stats.cpp verify.cpp recover.cpp failure.cpp
          literal_diff.cpp strict.cpp
  DEPENDS trace/options trace/record trace/diff trace/order trace/io trace/file trace/value)

add_executable(kelpie-trace cli/kelpie_trace_main.cpp)
target_link_libraries(kelpie-trace PRIVATE kelpie_trace_cli kelpie_warnings)
