find_package(tomlplusplus REQUIRED)
kelpie_room(checker/ci
  SOURCES annotations.cpp glob.cpp html.cpp input_file.cpp lcov.cpp markdown.cpp model.cpp model_reader.cpp
          project.cpp project_results.cpp result_merge.cpp sarif.cpp shard_merge.cpp source_root.cpp text_summary.cpp
          entity_doubts.cpp entity_merge.cpp saved_doubts.cpp
  DEPENDS checker/report checker/stored
  LINKS tomlplusplus::tomlplusplus ${ISAL_LIBRARY})
