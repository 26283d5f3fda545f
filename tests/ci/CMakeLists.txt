# These tests run the programs, and read what they write with other people's parsers: cmark-gfm, lcov, Chromium.
# Debian's interpreter comes first, because it is the one that sees Debian's python3-yaml.
find_program(KELPIE_SYSTEM_PYTHON python3 HINTS /usr/bin)

# kelpie_ci_test(name file [class]): exit code 77 means that every test was skipped.
function(kelpie_ci_test name file)
  add_test(NAME ${name} COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ci TIMEOUT 900 SKIP_RETURN_CODE 77
    ENVIRONMENT KELPIE_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  kelpie_covers(${name} TARGETS kelpie-checker kelpie-trace kelpie-simulate ONLY checker/ci checker/report checker/cli
    PATHS tests/ci/${file})
endfunction()

kelpie_ci_test(ci_formats_test formats_test.py)
kelpie_ci_test(ci_agreement_test agreement_test.py)
kelpie_ci_test(ci_project_test project_test.py)
kelpie_ci_test(ci_gate_test gate_test.py)
kelpie_ci_test(ci_shards_test shards_test.py)
kelpie_ci_test(ci_action_test action_test.py)
kelpie_ci_test(ci_browser_test browser_test.py)
kelpie_ci_test(ci_explorer_test explorer_test.py)
kelpie_ci_test(ci_sarif_schema_test validators_test.py SarifSchemaTest)
kelpie_ci_test(ci_actionlint_test validators_test.py ActionlintTest)
kelpie_covers(ci_agreement_test PATHS trace/value/doubt_text.cpp)
kelpie_law(agreement_law_nightly_test OF ci_agreement_test
  COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/agreement_test.py)
kelpie_covers(ci_explorer_test PATHS checker/driver/page/ checker/refine/way.cpp)
kelpie_covers(ci_action_test ci_actionlint_test PATHS action.yml command/action.sh kelpie)
kelpie_covers(ci_actionlint_test PATHS .github/ examples/shop/workflows/)

kelpie_ci_test(ci_output_schema_test output_schema_test.py)
kelpie_covers(ci_output_schema_test PATHS docs/json-output.md docs/json-output.schema.json tests/support/output_schema.py
  checker/diff/output/ checker/drive/output.cpp checker/init/result/ trace/cli/ trace/diff/)
get_property(evidence_files GLOBAL PROPERTY KELPIE_EVIDENCE_FILES)
kelpie_nightly(output_schema_all_test OF ci_output_schema_test TIMEOUT 7200 ENVIRONMENT ${kelpie_python_path}
  COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/validated_runs.sh ${KELPIE_SYSTEM_PYTHON} ${evidence_files})
kelpie_start_first(ci_explorer_test)
