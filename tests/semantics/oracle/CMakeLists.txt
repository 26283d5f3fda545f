# `check` against a walk over the state graph. Nothing here links a library of the checker.
find_package(nlohmann_json REQUIRED)
add_library(kelpie_test_oracle STATIC
  value.cpp graph.cpp trace.cpp walk.cpp trace_generator.cpp mutation.cpp files.cpp checker.cpp comparison.cpp
  generator/expression.cpp generator/random_system.cpp generator/system_graph.cpp generator/action_writer.cpp
  generator/form.cpp generator/generated_run.cpp
  models/tokens.cpp models/model_text.cpp models/labelled_module.cpp models/model_run.cpp)
target_include_directories(kelpie_test_oracle PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_test_oracle PRIVATE kelpie_places kelpie_warnings nlohmann_json::nlohmann_json)
target_compile_options(kelpie_test_oracle PRIVATE ${kelpie_test_optimisation})
kelpie_unity(kelpie_test_oracle)

add_executable(graph_oracle oracle_main.cpp)
target_link_libraries(graph_oracle PRIVATE kelpie_test_oracle kelpie_warnings)
target_compile_options(graph_oracle PRIVATE ${kelpie_test_optimisation})

kelpie_test(oracle_test SOURCES oracle_test.cpp LINKS kelpie_test_oracle)
add_dependencies(oracle_test kelpie-checker graph_oracle)
kelpie_law(oracle_long_test OF oracle_test FILTER Generated.Equivalent* SECONDS 180)
kelpie_start_first(oracle_test)
