find_path(GMP_INCLUDE_DIR gmp.h REQUIRED)
find_library(GMP_LIBRARY gmp REQUIRED)
kelpie_room(checker/value
  SOURCES
    block_pool.cpp frozen_values.cpp function_changes.cpp integer.cpp name_index.cpp search_tree.cpp symbol.cpp
    set_tree.cpp type_signature.cpp value.cpp value_grown.cpp value_large_set.cpp
    value_order.cpp value_set.cpp value_slice.cpp
    value_text.cpp value_tree.cpp
  LINKS ${GMP_LIBRARY})
