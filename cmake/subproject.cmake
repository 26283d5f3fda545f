# What FetchContent or add_subdirectory gives another project: the target kelpie::record, built when something links it.
# Every variable here is local to this directory, and the parent's build type and flags apply.

# Variables of these names take the place of the options, which therefore stay out of the parent's cache.
set(KELPIE_WERROR OFF)
set(KELPIE_TESTS OFF)
set(KELPIE_UNITY ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)

find_package(Threads REQUIRED)
include(${CMAKE_CURRENT_LIST_DIR}/rooms.cmake)
set_target_properties(kelpie_warnings PROPERTIES INTERFACE_COMPILE_OPTIONS "")
add_subdirectory(trace EXCLUDE_FROM_ALL)
include(${CMAKE_CURRENT_LIST_DIR}/record.cmake)
