# A user's project that fetches the recorder from the git URL in KELPIE_URL.
cmake_minimum_required(VERSION 3.25)
project(fetched LANGUAGES CXX)

function(read_settings result)
  get_directory_property(options COMPILE_OPTIONS)
  set(settings "${options}")
  foreach(name BUILD_TYPE CXX_FLAGS CXX_STANDARD CXX_COMPILER_LAUNCHER EXPORT_COMPILE_COMMANDS PROJECT_VERSION
               RUNTIME_OUTPUT_DIRECTORY)
    string(APPEND settings " ${name}=${CMAKE_${name}}")
  endforeach()
  set(${result} "${settings}" PARENT_SCOPE)
endfunction()

read_settings(before)
include(FetchContent)
FetchContent_Declare(kelpie GIT_REPOSITORY ${KELPIE_URL} GIT_TAG main)
FetchContent_MakeAvailable(kelpie)
read_settings(after)
if(NOT before STREQUAL after)
  message(FATAL_ERROR "Kelpie changed this project's settings from\n${before}\nto\n${after}")
endif()

add_executable(recorder_program ../recorder_program.cpp)
target_link_libraries(recorder_program PRIVATE kelpie::record)
