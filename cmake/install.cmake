# What `cmake --install` installs; docs/install.md shows the layout. The folders are fixed relative to the prefix and
# every part finds the others from its own location, so an installation can be moved.

set(kelpie_command_programs kelpie-checker kelpie-trace kelpie-simulate kelpie-wal kelpie-demo)
set(kelpie_programs ${kelpie_command_programs})
if(TARGET kelpie-node)
  list(APPEND kelpie_programs kelpie-node)
endif()
set(kelpie_command_dir ${PROJECT_BINARY_DIR}/command)

# The programs of a build tree find the shipped specifications as installed ones do: under share/.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/kelpie)
file(REAL_PATH ${PROJECT_BINARY_DIR}/share/kelpie from)
file(REAL_PATH ${PROJECT_SOURCE_DIR}/tla/specs to)
file(RELATIVE_PATH specs_link ${from} ${to})
file(CREATE_LINK ${specs_link} ${from}/specs SYMBOLIC)
file(CREATE_LINK ${specs_link}/../../examples ${from}/examples SYMBOLIC)

configure_file(command/kelpie.sh ${kelpie_command_dir}/kelpie @ONLY)
add_custom_command(
  OUTPUT ${kelpie_command_dir}/kelpie.1.gz
  BYPRODUCTS ${kelpie_command_dir}/completion.bash ${kelpie_command_dir}/completion.zsh ${kelpie_command_dir}/completion.fish
  COMMAND bash ${PROJECT_SOURCE_DIR}/command/generate.sh ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${PROJECT_VERSION} ${kelpie_command_dir}
    ${CMAKE_CROSSCOMPILING_EMULATOR}
  DEPENDS ${kelpie_programs} command/generate.sh command/dispatch.sh command/completion.sh command/bench.sh
  COMMENT "Generating the man page and the completion scripts"
  VERBATIM)
# What the component `command` installs; then everything that is installed, and nothing else.
add_custom_target(kelpie_command DEPENDS ${kelpie_command_dir}/kelpie.1.gz)
add_custom_target(kelpie_installed ALL)
add_dependencies(kelpie_installed kelpie_command)

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME command)
install(PROGRAMS ${kelpie_command_dir}/kelpie DESTINATION bin)
install(TARGETS ${kelpie_command_programs} kelpie_z3 DESTINATION libexec/kelpie)
if(TARGET kelpie-node)
  install(TARGETS kelpie-node kelpie_disk DESTINATION libexec/kelpie COMPONENT node)
endif()
install(PROGRAMS command/bench.sh DESTINATION libexec/kelpie)
install(PROGRAMS command/java.sh DESTINATION share/kelpie/vscode/bin RENAME java)
install(DIRECTORY command/bench DESTINATION libexec/kelpie FILES_MATCHING PATTERN "*.py")
install(FILES trace/value/doubt_kinds.def DESTINATION libexec/kelpie/bench)
install(FILES command/dispatch.sh command/completion.sh DESTINATION libexec/kelpie)
install(DIRECTORY tla/specs DESTINATION share/kelpie)
# Only the pages for users. install-node.cmake installs those of the node.
install(DIRECTORY docs DESTINATION share/kelpie PATTERN adr EXCLUDE PATTERN contributing EXCLUDE PATTERN reference-system EXCLUDE)
install(DIRECTORY examples DESTINATION share/kelpie USE_SOURCE_PERMISSIONS
  PATTERN __pycache__ EXCLUDE PATTERN .pytest_cache EXCLUDE PATTERN target EXCLUDE PATTERN Cargo.lock EXCLUDE
  PATTERN out EXCLUDE)
install(DIRECTORY python DESTINATION share/kelpie PATTERN __pycache__ EXCLUDE PATTERN build EXCLUDE PATTERN *.egg-info EXCLUDE)
install(FILES README.md UPGRADING.md trace/value/trace.proto DESTINATION share/kelpie)
install(FILES ${kelpie_command_dir}/kelpie.1.gz DESTINATION share/man/man1)
install(FILES ${kelpie_command_dir}/completion.bash DESTINATION share/bash-completion/completions RENAME kelpie)
install(FILES ${kelpie_command_dir}/completion.zsh DESTINATION share/zsh/vendor-completions RENAME _kelpie)
install(FILES ${kelpie_command_dir}/completion.fish DESTINATION share/fish/vendor_completions.d RENAME kelpie.fish)

include(${CMAKE_CURRENT_LIST_DIR}/headers.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/install-node.cmake)
install(CODE "execute_process(COMMAND bash [[${CMAKE_CURRENT_LIST_DIR}/install_pages.sh]]
  \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/share/kelpie\" COMMAND_ERROR_IS_FATAL ANY)" ALL_COMPONENTS)
include(${CMAKE_CURRENT_LIST_DIR}/export.cmake)
