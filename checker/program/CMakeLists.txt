kelpie_room(checker/program
  SOURCES program.cpp spec_for_model.cpp action_tree.cpp action_names.cpp term.cpp term_writer.cpp expanded_action.cpp
          claim_paths.cpp predicate_parts.cpp expr_editor.cpp expr_facts.cpp homes.cpp compiler.cpp
          counted.cpp compile_expr.cpp compile_names.cpp compile_builtin.cpp code_dump.cpp program_dump.cpp safety_parts.cpp
          assumed_spec.cpp property_parts.cpp
  DEPENDS checker/base tla/resolve)
