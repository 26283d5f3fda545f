# What a client or an actor type of the node needs (docs/reference-system/programming.md): the service's definition, and
# the target kelpie::node. Sets kelpie_node_packages and kelpie_node_libraries to what the target's users have to find.
if(NOT TARGET kelpie_impl_server)
  return()
endif()

install(FILES impl/server/node_service.proto DESTINATION share/kelpie COMPONENT node)
install(DIRECTORY docs/reference-system DESTINATION share/kelpie/docs COMPONENT node)

# One archive has all our code that the node links, so kelpie::node needs neither the checker nor its libraries.
set(parts "")
kelpie_collect_libraries(kelpie_impl_server parts)
list(APPEND parts kelpie_impl_server)
list(TRANSFORM parts REPLACE ".+" "$<TARGET_OBJECTS:\\0>" OUTPUT_VARIABLE objects)
add_library(kelpie_node STATIC ${objects})
add_library(kelpie::node ALIAS kelpie_node)
add_dependencies(kelpie_node ${parts})
add_dependencies(kelpie_installed kelpie_node)
set_target_properties(kelpie_node PROPERTIES EXPORT_NAME node LINKER_LANGUAGE CXX)
target_include_directories(kelpie_node INTERFACE $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)

find_package(Protobuf REQUIRED)  # its targets are visible only in the folder that finds it
set(links "")
foreach(part IN LISTS parts)
  get_property(more TARGET ${part} PROPERTY LINK_LIBRARIES)
  list(APPEND links ${more})
endforeach()
list(REMOVE_DUPLICATES links)
set(kelpie_node_packages "")
set(kelpie_node_libraries "")
foreach(link IN LISTS links)
  if(link MATCHES "^/.*/lib([^/.]+)[^/]*$")
    list(APPEND kelpie_node_libraries ${CMAKE_MATCH_1})
    target_link_libraries(kelpie_node INTERFACE $<BUILD_INTERFACE:${link}> $<INSTALL_INTERFACE:kelpie::lib${CMAKE_MATCH_1}>)
  elseif(link MATCHES "^([A-Za-z0-9_]+)::")
    string(REPLACE protobuf Protobuf package ${CMAKE_MATCH_1})
    list(APPEND kelpie_node_packages ${package})
    target_link_libraries(kelpie_node INTERFACE ${link})
  endif()
endforeach()

install(TARGETS kelpie_node EXPORT kelpie-node ARCHIVE DESTINATION lib/kelpie COMPONENT development
  INCLUDES DESTINATION include/kelpie)
install(EXPORT kelpie-node NAMESPACE kelpie:: DESTINATION lib/cmake/kelpie COMPONENT development)
kelpie_install_headers(development impl/actors/actor_type.h impl/actors/execute.h impl/server/node_main.h)
