# Kelpie as others get it; install_test.sh and archive_test.sh describe the variants.

# Built here too, so that the linters know how to compile it.
add_library(install_recorder_program OBJECT EXCLUDE_FROM_ALL recorder_program.cpp)
target_link_libraries(install_recorder_program PRIVATE kelpie::record)
add_library(install_cell_node OBJECT EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/examples/node/cell_node.cpp)
target_link_libraries(install_cell_node PRIVATE kelpie::node)
add_library(install_api_program OBJECT EXCLUDE_FROM_ALL api_program.cpp)
target_include_directories(install_api_program PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(install_api_program PRIVATE kelpie_checker)

if(KELPIE_SANITIZE)
  return()  # a user's program would need the sanitizers' libraries
endif()
foreach(variant api package prefix fetch clone)
  add_test(NAME install_${variant}_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/install_test.sh ${variant} ${PROJECT_BINARY_DIR})
  set_tests_properties(install_${variant}_test PROPERTIES LABELS install TIMEOUT 900 ENVIRONMENT CXX=${CMAKE_CXX_COMPILER})
endforeach()
kelpie_make_nightly(install_clone_test TIMEOUT 7200 LABELS install)
kelpie_covers(install_api_test TARGETS kelpie_installed PATHS cmake/ docs/embedding.md)
kelpie_covers(install_clone_test PATHS tests/install/install_test.sh)
kelpie_covers(install_package_test install_prefix_test TARGETS kelpie_installed ONLY trace/record PATHS command/)
kelpie_covers(install_package_test TARGETS docs_test PATHS examples/node/ impl/server/node_ impl/actors/)
kelpie_covers(install_fetch_test TARGETS kelpie_command ONLY trace/record PATHS trace/CMakeLists.txt trace/record/ trace/file/CMakeLists.txt)

foreach(variant pack files root npm image)
  add_test(NAME archive_${variant}_test COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/archive_test.sh ${variant}
    ${CMAKE_CURRENT_BINARY_DIR}/archive ${PROJECT_BINARY_DIR})
  set_tests_properties(archive_${variant}_test PROPERTIES LABELS install TIMEOUT 900 SKIP_RETURN_CODE 77)
  kelpie_covers(archive_${variant}_test TARGETS kelpie_command docs_test ONLY command PATHS command/)
endforeach()
set_tests_properties(archive_pack_test PROPERTIES FIXTURES_SETUP archive)
set_tests_properties(archive_files_test archive_root_test archive_npm_test archive_image_test PROPERTIES FIXTURES_REQUIRED archive)

find_program(KELPIE_SYSTEM_PYTHON python3 HINTS /usr/bin)
foreach(runner Python Wheel Go Cargo Junit)
  string(TOLOWER runners_${runner}_test name)
  add_test(NAME ${name} COMMAND ${KELPIE_SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/runners_test.py
    ${CMAKE_CURRENT_BINARY_DIR}/archive ${runner}Test)
  set_tests_properties(${name} PROPERTIES LABELS install TIMEOUT 900 FIXTURES_REQUIRED archive)
  kelpie_covers(${name} TARGETS kelpie_command docs_test ONLY command PATHS examples/test-runners/)
endforeach()
kelpie_covers(runners_python_test runners_wheel_test PATHS python/ command/package/ examples/drive/adapters/kelpie_drive.py)
kelpie_make_nightly(runners_junit_test TIMEOUT 1800 LABELS install)
kelpie_start_first(install_api_test)
