# The target kelpie::record, for the installed package and for a parent project.
add_library(kelpie_record INTERFACE)
target_link_libraries(kelpie_record INTERFACE kelpie_trace_record Threads::Threads)
target_compile_features(kelpie_record INTERFACE cxx_std_20)
add_library(kelpie::record ALIAS kelpie_record)
