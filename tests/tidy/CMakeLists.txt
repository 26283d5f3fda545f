# The repository held to its own rules, and the rules held to samples that break them.
kelpie_test_program(tidy_test OPTIMISED)
kelpie_test(tidy_test
  SOURCES tidy_test.cpp rules_test.cpp adr_rules_test.cpp spec_rules_test.cpp
          source_tree.cpp room_table.cpp include_rules.cpp text_rules.cpp list_rules.cpp helper_rules.cpp adr_rules.cpp
          spec_rules.cpp spec_names.cpp spec_files.cpp model_rules.cpp model_rules_test.cpp
  DEPENDS tla/resolve
  LABELS tidy)

# The examples of the README and of docs, and the demo itself, run as a reader would run them.
kelpie_test(docs_test ALONE SOURCES docs_test.cpp LABELS tidy)
add_dependencies(docs_test kelpie-checker kelpie-trace kelpie-simulate kelpie-wal kelpie-demo)
if(TARGET kelpie-node)
  add_dependencies(docs_test kelpie-node)
endif()
kelpie_covers(docs_test PATHS kelpie command/)
# The second run must replace the files of the first.
add_test(NAME demo COMMAND sh -c "\"$0\" --out \"$1\" && \"$0\" --out \"$1\"" $<TARGET_FILE:kelpie-demo> ${CMAKE_BINARY_DIR}/demo)
set_tests_properties(demo PROPERTIES LABELS demo TIMEOUT 900)
kelpie_covers(demo TARGETS kelpie-demo kelpie-node kelpie-checker)

foreach(program checker simulate)
  add_test(NAME ${program}_libraries COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/checker_libraries.sh $<TARGET_FILE:kelpie-${program}>)
  set_tests_properties(${program}_libraries PROPERTIES LABELS tidy)
  kelpie_covers(${program}_libraries TARGETS kelpie-${program})
endforeach()

add_test(NAME collect_less_test
  COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/collect_less_test.sh ${PROJECT_SOURCE_DIR}/cmake/collect_less.sh)
kelpie_covers(collect_less_test PATHS cmake/collect_less.sh tests/tidy/collect_less_test.sh)

add_test(NAME test_verb_test COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_verb_test.py ${PROJECT_BINARY_DIR}/tests.tsv)
kelpie_covers(test_verb_test PATHS command/testing/ command/test.sh .ci/ .clang-tidy .github/workflows/nightly.yml
  bench/released/ kelpie tests/tiers.cmake tests/skips.tsv)
kelpie_start_first(tidy_test docs_test demo)
