# A user's program that calls the whole interface of an installed Kelpie. run.sh builds it.
cmake_minimum_required(VERSION 3.25)
project(api LANGUAGES CXX)

find_package(kelpie REQUIRED COMPONENTS record checker node)
add_executable(api_program ../api_program.cpp)
target_link_libraries(api_program PRIVATE kelpie::checker kelpie::record kelpie::node)
