# The CMake package. Each component is a target with all our libraries that it links, so a new library is installed
# without an entry here.

# kelpie_export(COMPONENT): installs kelpie_COMPONENT as kelpie::COMPONENT, and the libraries below it that no earlier
# component has. Sets kelpie_COMPONENT_packages and kelpie_COMPONENT_libraries to what its users have to find.
function(kelpie_export component)
  set(pending kelpie_${component})
  set(packages "")
  set(libraries "")
  while(pending)
    list(POP_FRONT pending target)
    get_property(is_exported TARGET ${target} PROPERTY KELPIE_EXPORTED)
    if(is_exported)
      continue()
    endif()

    # Paths and flags of this build stay out of the package.
    foreach(property INCLUDE_DIRECTORIES SYSTEM_INCLUDE_DIRECTORIES COMPILE_OPTIONS)
      get_property(values TARGET ${target} PROPERTY INTERFACE_${property})
      if(values)
        set_property(TARGET ${target} PROPERTY INTERFACE_${property} "$<BUILD_INTERFACE:${values}>")
      endif()
    endforeach()
    get_property(links TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
    set(exported_links "")
    foreach(link IN LISTS links)
      string(REGEX REPLACE "^\\$<LINK_ONLY:(.*)>$" "\\1" item "${link}")
      if(item STREQUAL "kelpie_warnings")
        set(link "$<BUILD_INTERFACE:${link}>")
      elseif(item MATCHES "^kelpie_")
        list(APPEND pending ${item})
      elseif(item MATCHES "^/.*/lib([^/.]+)[^/]*$")
        list(APPEND libraries ${CMAKE_MATCH_1})
        set(link "$<BUILD_INTERFACE:${link}>" "$<INSTALL_INTERFACE:kelpie::lib${CMAKE_MATCH_1}>")
      elseif(item MATCHES "^([A-Za-z0-9_]+)::")
        string(REPLACE protobuf Protobuf package ${CMAKE_MATCH_1})
        list(APPEND packages ${package})
      endif()
      list(APPEND exported_links ${link})
    endforeach()

    string(REGEX REPLACE "^kelpie_" "" name ${target})
    set_target_properties(${target} PROPERTIES KELPIE_EXPORTED ON EXPORT_NAME ${name} INTERFACE_LINK_LIBRARIES "${exported_links}")
    install(TARGETS ${target} EXPORT kelpie-${component} ARCHIVE DESTINATION lib/kelpie COMPONENT ${component}
      INCLUDES DESTINATION include/kelpie)
    get_property(type TARGET ${target} PROPERTY TYPE)
    if(type STREQUAL "STATIC_LIBRARY")
      add_dependencies(kelpie_installed ${target})
    endif()
  endwhile()

  install(EXPORT kelpie-${component} NAMESPACE kelpie:: DESTINATION lib/cmake/kelpie COMPONENT ${component})
  list(REMOVE_DUPLICATES packages)
  list(REMOVE_DUPLICATES libraries)
  set(kelpie_${component}_packages "${packages}" PARENT_SCOPE)
  set(kelpie_${component}_libraries "${libraries}" PARENT_SCOPE)
endfunction()

include(${CMAKE_CURRENT_LIST_DIR}/record.cmake)
kelpie_export(record)
kelpie_install_headers(record trace/record/live_recorder.h)
kelpie_export(checker)
kelpie_install_headers(checker checker/kelpie.h checker/diff/output/output.h checker/drive/output.h
  checker/report/html.h checker/report/json.h checker/report/junit.h checker/report/text.h checker/report/witness.h
  checker/driver/entity_options.h checker/refine/time_limit.h)

include(CMakePackageConfigHelpers)
configure_file(${CMAKE_CURRENT_LIST_DIR}/kelpie-config.cmake.in ${PROJECT_BINARY_DIR}/package/kelpie-config.cmake @ONLY)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/package/kelpie-config-version.cmake COMPATIBILITY SameMinorVersion)
foreach(component record command)
  install(FILES ${PROJECT_BINARY_DIR}/package/kelpie-config.cmake ${PROJECT_BINARY_DIR}/package/kelpie-config-version.cmake
    DESTINATION lib/cmake/kelpie COMPONENT ${component})
endforeach()
install(FILES ${CMAKE_CURRENT_LIST_DIR}/kelpie-command.cmake DESTINATION lib/cmake/kelpie COMPONENT command)
