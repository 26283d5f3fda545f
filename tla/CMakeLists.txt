# Rooms of tla/, bottom up; docs/contributing/architecture.md has the table.

kelpie_room(tla/source SOURCES source.cpp origins.cpp diagnostic.cpp)

kelpie_room(tla/ast SOURCES ast.cpp DEPENDS tla/source)

# --- the ANTLR door
# The Debian tool writes u8 literals into std::string, which is C++17 only, so the generated code
# is a target of its own. The static runtime is used: it starts faster than the shared one.
find_program(ANTLR4_TOOL antlr4 REQUIRED)
find_path(ANTLR4_INCLUDE antlr4-runtime.h PATH_SUFFIXES antlr4-runtime REQUIRED)
find_library(ANTLR4_LIBRARY NAMES libantlr4-runtime.a antlr4-runtime REQUIRED)
set(grammar_dir ${CMAKE_CURRENT_BINARY_DIR}/grammar)
set(grammar_sources)
foreach(grammar TlaLexer TlaParser)
  add_custom_command(
    OUTPUT ${grammar_dir}/${grammar}.cpp ${grammar_dir}/${grammar}.h
    COMMAND ${ANTLR4_TOOL} -Dlanguage=Cpp -no-listener -no-visitor -Werror -Xexact-output-dir -o ${grammar_dir}
            ${CMAKE_CURRENT_SOURCE_DIR}/syntax/${grammar}.g4
    DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/syntax/${grammar}.g4
    COMMENT "Generating ${grammar}"
    VERBATIM)
  list(APPEND grammar_sources ${grammar_dir}/${grammar}.cpp)
endforeach()
add_custom_target(kelpie_tla_grammar_sources DEPENDS ${grammar_sources})
add_library(kelpie_tla_grammar STATIC ${grammar_sources})
add_dependencies(kelpie_tla_grammar kelpie_tla_grammar_sources)
set_target_properties(kelpie_tla_grammar PROPERTIES CXX_STANDARD 17)
target_include_directories(kelpie_tla_grammar SYSTEM PUBLIC ${ANTLR4_INCLUDE} ${grammar_dir})
target_compile_options(kelpie_tla_grammar PRIVATE -w)
kelpie_optimise(kelpie_tla_grammar tla/grammar)
target_link_libraries(kelpie_tla_grammar PUBLIC ${ANTLR4_LIBRARY} Threads::Threads)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  include(${PROJECT_SOURCE_DIR}/cmake/clang_antlr.cmake)
endif()

kelpie_room(tla/syntax
  SOURCES token.cpp utf8.cpp lexer.cpp brackets.cpp marks.cpp junction_lists.cpp fold.cpp tree_builder.cpp
          tree_expressions.cpp parse.cpp dump.cpp model_file.cpp model_lexer.cpp
  DEPENDS tla/ast tla/source
  LINKS kelpie_tla_grammar)

kelpie_room(tla/pluscal
  SOURCES outline.cpp options.cpp scanner.cpp parser.cpp macros.cpp labels.cpp symbols.cpp text_writer.cpp step_writer.cpp
          spec_writer.cpp translator.cpp comparison.cpp module.cpp
  DEPENDS tla/syntax tla/ast tla/source)

kelpie_room(tla/resolve
  SOURCES resolved_module.cpp builtins.cpp scope.cpp modules.cpp text_modules.cpp resolver.cpp resolve_definitions.cpp
          resolve_instances.cpp resolve_expressions.cpp resolve_labels.cpp resolve_selection.cpp resolve_binders.cpp resolve_names.cpp resolve_qualified.cpp levels.cpp shown_parameters.cpp load.cpp
          model.cpp given_constants.cpp counting_assignments.cpp copied_replacements.cpp depends_on_state.cpp dump.cpp
          parse_cache.cpp spec_cache.cpp
  DEPENDS tla/pluscal tla/syntax tla/ast tla/source)
