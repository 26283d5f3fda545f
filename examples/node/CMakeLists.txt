cmake_minimum_required(VERSION 3.25)
project(cell LANGUAGES CXX)

find_package(kelpie REQUIRED COMPONENTS node)
add_executable(cell_node cell_node.cpp)
target_link_libraries(cell_node PRIVATE kelpie::node)
