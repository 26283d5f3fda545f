# The oracle of checker/eval; only tests link it.
add_library(kelpie_naive STATIC environment.cpp evaluator.cpp eval_expr.cpp eval_name.cpp eval_set.cpp eval_function.cpp
  eval_builtin.cpp eval_modules.cpp eval_action.cpp eval_assign.cpp eval_search.cpp)
target_include_directories(kelpie_naive PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_naive PUBLIC kelpie_checker_eval PRIVATE kelpie_warnings)
target_compile_options(kelpie_naive PRIVATE $<$<CONFIG:Release,RelWithDebInfo>:-O1>)
kelpie_unity(kelpie_naive)
