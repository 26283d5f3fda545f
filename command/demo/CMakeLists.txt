# The demo links only what checks a trace and drives a system, so that a first `./kelpie demo` does not build the other verbs.
add_executable(kelpie-demo demo_main.cpp runs.cpp summary.cpp)
target_link_libraries(kelpie-demo PRIVATE kelpie_checker_drive kelpie_trace_options kelpie_warnings)
set_property(TARGET kelpie-demo PROPERTY KELPIE_FOLDER command/demo)
kelpie_unity(kelpie-demo)
kelpie_optimise(kelpie-demo command/demo)
kelpie_link_optimised_first(kelpie-demo)
add_dependencies(kelpie-demo kelpie-simulate)
