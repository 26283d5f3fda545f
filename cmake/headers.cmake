# kelpie_install_headers(COMPONENT HEADER...): installs the headers and all that they include. Give only headers that
# the table in docs/embedding.md names; install_api_test compares the two.
function(kelpie_install_headers component)
  install(CODE "include([[${CMAKE_CURRENT_FUNCTION_LIST_DIR}/install_headers.cmake]])
    kelpie_copy_headers([[${PROJECT_SOURCE_DIR}]] [[${ARGN}]])" COMPONENT ${component})
endfunction()
