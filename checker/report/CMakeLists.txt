find_library(KELPIE_ZLIB_LIBRARY z REQUIRED)
# Not by their CMake packages: a project that embeds the checker may have targets of those names, for other versions.
find_path(KELPIE_FMT_INCLUDE_DIR fmt/format.h REQUIRED)
find_library(KELPIE_FMT_LIBRARY fmt REQUIRED)
find_path(KELPIE_PUGIXML_INCLUDE_DIR pugixml.hpp REQUIRED)
find_library(KELPIE_PUGIXML_LIBRARY pugixml REQUIRED)
kelpie_room(checker/report
  SOURCES json/json.cpp json/json_files.cpp json/coverage_json.cpp text/induction_text.cpp
          text/text.cpp text/explore_text.cpp coverage.cpp merged_coverage.cpp text/reason_text.cpp value_phrases.cpp
          basis.cpp graph.cpp part_name.cpp phrases.cpp shown_repairs.cpp xml.cpp junit.cpp html/html.cpp
          html/html_page.cpp html/html_reason.cpp html/html_states.cpp cause_finder.cpp
          packed_run.cpp required_coverage.cpp expected_violation.cpp doubt_merge.cpp entity_causes.cpp
          entity_report.cpp text/entity_text.cpp json/entity_json.cpp html/html_entities.cpp entity_timeline.cpp
          html/html_entities_chart.cpp divergences.cpp text/stuck_text.cpp text/unknown_lines.cpp html/stuck_html.cpp
          check_report.cpp json/check_report_json.cpp doubted_violation.cpp other_lines_refusal.cpp
  DEPENDS checker/refine trace/file
  LINKS ${KELPIE_ZLIB_LIBRARY} ${KELPIE_FMT_LIBRARY} ${KELPIE_PUGIXML_LIBRARY})
kelpie_compiling_target(kelpie_checker_report report_target)
target_include_directories(${report_target} SYSTEM PRIVATE ${KELPIE_FMT_INCLUDE_DIR} ${KELPIE_PUGIXML_INCLUDE_DIR})

# A module comes after those that it imports.
set(page_scripts dom.js unpack.js data.js ids.js state.js actions.js rows.js operations.js times.js lanes.js run.js
  table.js columns.js mentions.js row_view.js timeline.js overview.js chart.js state_view.js step_view.js toolbar.js
  explorer.js main.js)
set(page_files page.css explorer.css ${page_scripts} loader.js embed.cmake)
list(TRANSFORM page_files PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/page/)
set(page_source ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp)
add_custom_command(OUTPUT ${page_source} DEPENDS ${page_files} VERBATIM
  COMMAND ${CMAKE_COMMAND} "-DSCRIPTS=${page_scripts}" -DOUTPUT=${page_source} -P ${CMAKE_CURRENT_SOURCE_DIR}/page/embed.cmake)
target_sources(${report_target} PRIVATE ${page_source})
set_source_files_properties(${page_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS -Wno-overlength-strings)
