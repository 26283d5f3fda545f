# One run has the same verdict in every way to save it.
kelpie_test(presentation_laws_test SOURCES presentation_laws_test.cpp presentation.cpp log_style.cpp lock_run.cpp
  DEPENDS checker/cli LINKS ${ISAL_LIBRARY} ${ZSTD_LIBRARY} LABELS evidence)
kelpie_link_optimised_first(presentation_laws_test)
kelpie_law(presentation_laws_long_test OF presentation_laws_test FILTER *HoldForEverySeed SECONDS 90)
kelpie_start_first(presentation_laws_test)
