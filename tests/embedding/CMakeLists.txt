add_executable(embedding_example embedding_example.cpp)
target_link_libraries(embedding_example PRIVATE kelpie_checker kelpie_warnings)
target_compile_options(embedding_example PRIVATE -O0)

kelpie_test(facade_test SANITIZED SOURCES facade_test.cpp counted_work_test.cpp DEPENDS checker/cli)
kelpie_threads_test(facade_races_test SOURCES facade_test.cpp DEPENDS checker/cli FILTER *AtTheSameTime:*OrderOfTheTraces)
add_dependencies(facade_test embedding_example)
kelpie_covers(facade_test PATHS docs/embedding.md)
