# The judge of histories, for tests of every store; it sees nothing of impl/.
add_library(kelpie_test_serial STATIC judge.cpp cycles.cpp)
target_include_directories(kelpie_test_serial PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(kelpie_test_serial PRIVATE kelpie_warnings)
kelpie_unity(kelpie_test_serial)
kelpie_test(serial_judge_test SOURCES judge_test.cpp LINKS kelpie_test_serial)
