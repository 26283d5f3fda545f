kelpie_room(checker/report
  SOURCES json.cpp json_files.cpp coverage_json.cpp induction_text.cpp text.cpp explore_text.cpp coverage.cpp merged_coverage.cpp
          basis.cpp graph.cpp part_name.cpp phrases.cpp xml.cpp junit.cpp story.cpp html.cpp html_style.cpp
          html_reason.cpp html_states.cpp html_story.cpp required_coverage.cpp expected_violation.cpp
  DEPENDS checker/refine trace/file)
