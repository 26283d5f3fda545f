kelpie_test_program(tla_tests)
kelpie_test(tla_golden_test SOURCES golden_test.cpp DEPENDS tla/resolve tla/syntax LINKS kelpie_test_golden LABELS tla)
kelpie_test(tla_diagnostics_test SOURCES diagnostics_test.cpp DEPENDS tla/resolve LABELS tla)
kelpie_test(tla_resolve_test SOURCES resolve_test.cpp spec_cache_test.cpp DEPENDS tla/resolve LABELS tla)
kelpie_test(tla_model_test SOURCES model_test.cpp DEPENDS tla/resolve LABELS tla)
kelpie_test(tla_robustness_test SOURCES robustness_test.cpp DEPENDS tla/resolve tla/syntax LABELS tla)
kelpie_test(tla_source_test SOURCES source_test.cpp DEPENDS tla/source LABELS tla)
kelpie_test(tla_syntax_test SOURCES syntax_test.cpp DEPENDS tla/resolve tla/syntax LABELS tla)

# SANY's recorded answers; tests/testdata/sany/README.md.
kelpie_test(tla_sany_test SOURCES sany_test.cpp sany_corpus.cpp mutation.cpp DEPENDS tla/resolve LABELS tla)
add_executable(tla_sany_files sany_files_main.cpp sany_corpus.cpp mutation.cpp)
target_link_libraries(tla_sany_files PRIVATE kelpie_places kelpie_warnings)
kelpie_unity(tla_sany_files)
