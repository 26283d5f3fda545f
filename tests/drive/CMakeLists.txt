# These tests run `kelpie drive` on adapters that they write, and on the examples.
add_executable(ring_adapter ${PROJECT_SOURCE_DIR}/examples/drive/ring/adapter.cpp)
target_link_libraries(ring_adapter PRIVATE kelpie_warnings)
add_executable(tickets_adapter ${PROJECT_SOURCE_DIR}/examples/drive/adapters/tickets.cpp)
target_link_libraries(tickets_adapter PRIVATE kelpie_warnings)
target_compile_options(tickets_adapter PRIVATE -O0)

foreach(name protocol adapter_faults search ring passes values rounds laws languages)
  add_test(NAME drive_${name}_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(drive_${name}_test PROPERTIES LABELS drive TIMEOUT 1800
    ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_covers(drive_${name}_test TARGETS kelpie-checker kelpie-trace
    ONLY checker/drive checker/driver checker/os checker/cli checker/ci checker/observe checker/program checker/refine
    PATHS tests/drive/${name}_test.py)
endforeach()
kelpie_law(drive_law_nightly_test OF drive_laws_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/laws_test.py -k refusals)
kelpie_covers(drive_ring_test TARGETS ring_adapter PATHS examples/drive/ring/)
kelpie_covers(drive_languages_test TARGETS tickets_adapter PATHS examples/drive/adapters/)
