kelpie_test_program(trace_tests OPTIMISED)
kelpie_test(trace_value_test
  SOURCES value_test.cpp reference_decode.cpp support.cpp
  DEPENDS trace/file trace/value
  LINKS kelpie_trace_proto)

find_package(nlohmann_json REQUIRED)
kelpie_test(trace_file_test
  SOURCES json_test.cpp file_test.cpp frame_damage_test.cpp seek_test.cpp salvage_test.cpp evolution_test.cpp
          itf_test.cpp golden_test.cpp support.cpp
  DEPENDS trace/order trace/file trace/value
  LINKS nlohmann_json::nlohmann_json)

kelpie_test(trace_order_test
  SOURCES order_test.cpp order_law_test.cpp long_merge_test.cpp log_formats_test.cpp log_records_test.cpp
          time_sort_test.cpp spool_test.cpp support.cpp
  DEPENDS trace/order trace/file trace/value)
kelpie_test(trace_record_test
  SOURCES record_test.cpp record_live_test.cpp record_threads_test.cpp record_kill_test.cpp record_loss_test.cpp
          record_recover_test.cpp
          record_support.cpp support.cpp
  DEPENDS trace/cli trace/record trace/order trace/file trace/value
  LINKS nlohmann_json::nlohmann_json)
# Stands in front of malloc and mutexes, so it is a program of its own.
kelpie_test(trace_record_cost_test ALONE
  SOURCES record_cost_test.cpp record_support.cpp support.cpp
  DEPENDS trace/record trace/file trace/value
  LINKS ${CMAKE_DL_LIBS})
add_executable(record_example record_example.cpp)
target_link_libraries(record_example PRIVATE kelpie_trace_record kelpie_warnings)
add_dependencies(trace_record_cost_test record_example)
kelpie_test(trace_diff_test
  SOURCES diff_test.cpp diff_kind_test.cpp support.cpp
  DEPENDS trace/cli trace/diff trace/file trace/value
  LINKS nlohmann_json::nlohmann_json kelpie_test_golden)
kelpie_test(trace_cli_test
  SOURCES cli_test.cpp cli_convert_test.cpp error_kinds_test.cpp support.cpp
  DEPENDS trace/cli trace/file trace/value
  LINKS nlohmann_json::nlohmann_json)
kelpie_shorten(trace_record_test GTEST_FILTER=-Kill.AtEveryInstruction:Kill.AfterEveryEvent)
kelpie_threads_test(record_races_test SOURCES record_threads_test.cpp record_support.cpp support.cpp
  DEPENDS trace/record trace/order)
kelpie_threads_test(merge_races_test SOURCES long_merge_test.cpp support.cpp DEPENDS trace/order FILTER *SecondThread*)
