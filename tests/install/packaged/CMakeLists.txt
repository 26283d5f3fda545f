# A user's project that finds an installed Kelpie. install_test.sh copies it out of the checkout, with the sources.
cmake_minimum_required(VERSION 3.25)
project(packaged LANGUAGES CXX)

find_package(kelpie 0.1 REQUIRED ${COMPONENTS})
add_executable(recorder_program ../recorder_program.cpp)
target_link_libraries(recorder_program PRIVATE kelpie::record)
if(TARGET kelpie::checker)
  add_executable(embedding_example ../embedding_example.cpp)
  target_link_libraries(embedding_example PRIVATE kelpie::checker)
endif()
